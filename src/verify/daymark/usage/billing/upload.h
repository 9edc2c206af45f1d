// A summary as a host sends it to the authority: signed by the GPU, and with its labels encrypted.
#pragma once

#include <vector>

#include "daymark/crypto/series_seal.h"
#include "daymark/usage/billing/summary.h"

namespace daymark::billing {

inline constexpr std::size_t upload_size_max = std::size_t{500} << 10U;

/// Views into the encoding. Nothing in it is verified.
struct Upload {
  ByteView encoded_head;
  HashedHead head;
  ByteView attestation;
  std::vector<Digest> labels;  ///< Their hashes.
  ByteView hours;
  ByteView sealed_key;
  ByteView sealed_labels;
};

/// The submodules claim that a GPU's attestation needs in order to sign a summary.
[[nodiscard]] std::vector<Byte> summary_claim(const Digest& head);

/// Errors: errc::ledger_not_counted if the attestation is for something else, and those of
/// governor::verify_attestation.
[[nodiscard]] Result<void> verify_summary_signature(ByteView attestation, const Digest& head,
                                                    const crypto::PublicKey& gpu);

[[nodiscard]] std::vector<Byte> print_upload(const Summary& summary, ByteView attestation,
                                             const crypto::SeriesSealer& sealer, Random& random);
/// Errors: errc::cbor_*, errc::ledger_version.
[[nodiscard]] Result<Upload> parse_upload(ByteView encoded);

/// Checks the signature and the hours, none of which may be hidden. Errors: errc::usage_proof_chip,
/// errc::usage_proof_form, and those of verify_summary_signature, parse_hours and check_hours.
[[nodiscard]] Result<void> verify_upload(const Upload& upload, const crypto::PublicKey& gpu);

/// True if `later` is for the same day, has all that `earlier` has, and adds only later shares.
[[nodiscard]] bool extends(const Upload& later, const Upload& earlier);

/// Errors: errc::seal_not_opened, errc::ledger_not_counted if they are not the summary's, and those
/// of parse_labels.
[[nodiscard]] Result<std::vector<Label>> open_labels(const Upload& upload,
                                                     crypto::SeriesOpener& opener);

}  // namespace daymark::billing
