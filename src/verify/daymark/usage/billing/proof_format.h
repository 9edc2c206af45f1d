// The proof file of a usage statement (docs/spec/statements.md). It is a sequence of items, so that
// a program needs memory for only one GPU at a time. Nothing here is verified.
#pragma once

#include <istream>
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

// The items view the bytes that they were read from or will be written from.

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

/// Reads the next item into `buffer`, and returns nothing at the end of the input. Errors:
/// errc::cbor_*, errc::file_not_read.
[[nodiscard]] Result<std::optional<ProofItem>> read_item(std::istream& input,
                                                         std::vector<Byte>& buffer);

}  // namespace daymark::billing
