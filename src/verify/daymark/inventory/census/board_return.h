// A board went back to its maker, and another came for it. The law needs no order for that: the old
// key stays silent, the new board is enrolled as any other. What no order says is why, and which
// board took the place of which; this record does, signed by whom it happened to.
//
//   record  = COSE_Sign1 by the owner or the maker, "daymark board returned v1"
//   payload = [1, fleet, serial, successor, reference, returned]
//
// It grants nothing and takes nothing. Its date is its signer's word. docs/spec/inventory.md.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/inventory/census/list.h"
#include "daymark/crypto/signer.h"
#include "daymark/order/charter.h"

namespace daymark::census {

inline constexpr std::size_t board_return_size_max = 2048;

struct BoardReturn {
  FleetId fleet{};
  std::string serial;     ///< of the board that left
  std::string successor;  ///< of the one that came; empty: none yet
  std::string reference;  ///< the maker's number of the case; may be empty
  UnixMillis returned;    ///< whole seconds

  friend bool operator==(const BoardReturn&, const BoardReturn&) = default;
};

/// Errors: errc::census_form for empty or unprintable words, the signer's.
[[nodiscard]] Outcome<std::vector<Byte>> sign_board_return(const BoardReturn& record,
                                                           crypto::Signer& signer);

/// Whether a file begins as such a record.
[[nodiscard]] bool is_board_return(ByteView file);

/// A record whose signature was checked; made only by open_board_return.
class SignedReturn {
 public:
  [[nodiscard]] const BoardReturn& record() const { return record_; }

  /// Name of the party.
  [[nodiscard]] const std::string& signer() const { return signer_; }

 private:
  SignedReturn() = default;
  friend Result<SignedReturn> open_board_return(ByteView file, const order::Charter& charter);

  BoardReturn record_;
  std::string signer_;
};

/// Errors: errc::census_signer for any party but an owner or a maker, errc::order_charter for
/// another fleet, errc::census_form, errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<SignedReturn> open_board_return(ByteView file, const order::Charter& charter);

/// As an entry among the fleet's lists.
[[nodiscard]] List list_of(const SignedReturn& record, const std::string& file);

}  // namespace daymark::census
