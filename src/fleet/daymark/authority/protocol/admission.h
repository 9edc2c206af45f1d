// A chip that waits to be enrolled, with what each party has added so far.
//
//   its agent   chip, model, serial, and the chip's answer to its own nonce
//   the maker   a voucher
//   the owner   the enrolment with a consent, and the first signature
//   the others  their signatures, until the quorum is met
//
// Nobody has to hold two of these keys, or to be there at the same time
// (docs/reference/http-api.md).
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/crypto/signer.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

/// Helpers that an authority keeps waiting at once, and chips that it lists by default.
inline constexpr std::size_t joining_max = 1024;
/// Chips that it keeps waiting at once, and that it enrols in one round.
inline constexpr std::size_t waiting_chips_max = 16'384;
inline constexpr std::size_t admission_group_max = 256;

/// The three statements are stored as they were signed. Parsing verifies none of them.
struct Admission {
  crypto::PublicKey chip;
  std::string model;
  std::string serial;
  std::vector<Byte> answer;      ///< COSE_Sign1 by the chip: [nonce, charter hash]
  std::vector<Byte> voucher;     ///< COSE_Sign1 by the maker; empty before
  std::vector<Byte> order_file;  ///< the enrolment with its signatures; empty before the consent
  /// The restrictions that its enrolment carries (order/carried.h), as the authority reports them.
  std::vector<Byte> carried = {};  // NOLINT(readability-redundant-member-init)

  friend bool operator==(const Admission&, const Admission&) = default;
};

/// [chip key, model, serial, answer, voucher, order file, ? carried]. The voucher and the order
/// file are empty where they are missing.
[[nodiscard]] std::vector<Byte> print_admission(const Admission& admission);
/// Errors: errc::cbor_*.
[[nodiscard]] Result<Admission> parse_admission(ByteView encoded);

/// When an order is issued, and until when it may enter the log.
struct IssueSpan {
  UnixMillis issued;
  UnixMillis expires;
};

/// The maker vouches for the chip and for its owner. Errors: the signer's.
[[nodiscard]] Outcome<void> vouch(Admission& admission, const crypto::PublicKey& owner,
                                  crypto::Signer& maker);
/// Adds the owner's consent to the charter and drafts the enrolment, still unsigned. Errors: the
/// signer's; those of draft_order; errc::cose_* if the chip's answer is invalid.
[[nodiscard]] Outcome<void> consent(Admission& admission, const order::Charter& charter,
                                    crypto::Signer& owner, const IssueSpan& span, Random& random);

/// Whether the chip signed its answer, and for this charter.
[[nodiscard]] bool answers(const Admission& admission, const order::Charter& charter);

/// The charter that the answer names. Nothing is verified. Errors: errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<Digest> answered_charter(const Admission& admission);

/// Verifies all that is there, for this charter and now, and that all of it is about this one chip.
/// Errors: errc::order_answer, errc::order_voucher, errc::authority_admission_order, those of
/// check_order.
[[nodiscard]] Outcome<void> check_admission(const Admission& admission,
                                            const order::Charter& charter, UnixMillis now);

/// Adds the voucher, consent or signature that this key's party can add now. Returns false if it is
/// another party's turn, or if it has signed already. An expired enrolment is drafted again.
/// Errors: errc::order_signer_unknown if the charter does not name the key; those above.
[[nodiscard]] Outcome<bool> add_say(Admission& admission, const order::Charter& charter,
                                    crypto::Signer& party, UnixMillis now, Random& random);

/// Does that with all keys until none can add more, and checks the admission only once.
[[nodiscard]] Outcome<bool> add_signatures_of(Admission& admission, const order::Charter& charter,
                                              std::span<crypto::Signer* const> parties,
                                              UnixMillis now, Random& random);

}  // namespace daymark::authority
