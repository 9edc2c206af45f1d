// The proof file of a usage statement (docs/spec/statements.md). It is a sequence of items, so that
// a program needs memory for only one GPU at a time. Nothing here is verified.
#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "daymark/usage/billing/ledger_head.h"

namespace daymark::billing {

/// The first bytes of the file: a CBOR text string.
inline constexpr std::string_view proof_magic =
    "\x78\x1a"
    "daymark-usage-statement-v1";
inline constexpr std::size_t proof_item_max = std::size_t{192} << 20U;

// The items are views into the bytes that they were read from or will be written from.

struct ProofHeader {
  ByteView scope;
  ByteView charters;
  std::optional<std::string_view> account;  ///< Empty for the whole fleet.
};

struct ProofDay {
  ByteView head;
  ByteView attestation;  ///< Empty if the next day's head has the hash of this one.
  ByteView labels;       ///< These two are empty if none of the day's shares is shown.
  ByteView hours;
};

struct ProofGpu {
  ByteView member;
  std::vector<ProofDay> days;
  /// One usage proof for each of the GPU's exports. It is empty if it would show nothing.
  std::vector<ByteView> excerpts = {};
};

/// A GPU on which the account had no job.
struct HiddenGpu {
  Digest hash{};
};

struct ProofTrailer {
  ByteView coverage;
  std::string_view log_proof;  ///< Of the commitment, as tlog-proof text.
};

using ProofItem = std::variant<ProofHeader, ProofGpu, HiddenGpu, ProofTrailer>;

/// Returns the item as it is in the file.
[[nodiscard]] std::vector<Byte> print_item(const ProofItem& item);

/// Takes the next item off `rest`. Returns nothing if `rest` does not have all of it yet. Errors:
/// errc::cbor_*.
[[nodiscard]] Result<std::optional<ProofItem>> take_item(ByteView& rest);

}  // namespace daymark::billing
