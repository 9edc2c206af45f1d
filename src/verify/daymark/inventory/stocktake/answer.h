// One host's answer to a stocktake challenge. It contains what the host's GPUs and TPM signed, and
// the receipts of the beacons that measured the host.
//
//   answer    = ["daymark-stocktake-answer-v1", statement, [* [beacon key, receipt]]]
//   statement = COSE_Sign1 by the answer's key, "daymark stocktake answer v1":
//               [1, challenge digest, key, site, description, [* report], tpm or null]
//             / [2, challenge digest, key, site, description, [* report], boot evidence]
//
// The host generates a new key for each answer. The nonce that its GPUs and TPM sign is derived
// from the challenge and that key, so old evidence can't be replayed and no other answer can reuse
// it. The same key runs the beacon sessions, with the statement's digest as their nonce. A receipt
// therefore shows when the complete statement existed, and how far the holder of the key was from
// the beacon. See docs/spec/inventory.md.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/host_identity.h"

namespace daymark::stocktake {

/// The largest answer file, which has room for 64 GPUs and their certificate chains.
inline constexpr std::size_t answer_size_max = 4UL << 20;
/// The largest report, chain, attested structure, key or certificate in an answer.
inline constexpr std::size_t evidence_size_max = 0xFFFF;
inline constexpr std::size_t receipts_max = 256;

/// The driver that a host description names if it was read from a BMC.
inline constexpr std::string_view bmc_driver = "Redfish";

/// An attestation report that a GPU signed.
struct SignedReport {
  std::string uuid;  ///< The device in the host description that it belongs to (self-reported).
  std::string kind;  ///< A device::Attestation::kind, such as "nvidia-spdm".
  std::vector<Byte> report;
  std::string chain;  ///< PEM, with the leaf first.
};

/// A TPM quote that commits to the host description. See evidence::HostEvidence.
struct TpmStatement {
  std::vector<Byte> attest;
  std::vector<Byte> signature;
  std::vector<Byte> key;
  std::vector<Byte> endorsement;  ///< The endorsement certificate (DER). May be empty.
};

struct BootEvidence;

struct HostStatement {
  Digest challenge{};     ///< The result of digest_of_challenge.
  crypto::PublicKey key;  ///< The key that was generated for this answer.
  std::string hall;       ///< The self-reported site. May be empty.
  /// A host description (evidence/host_identity.h) whose nonce is number_for(challenge, key).
  std::vector<Byte> description;
  std::vector<SignedReport> reports;
  std::optional<TpmStatement> tpm;
  /// It is set in an answer from the audit image, where it replaces `tpm`.
  std::shared_ptr<const BootEvidence> boot = nullptr;
};

/// The receipt that one beacon signed for its session with the answer's key.
struct BeaconReceipt {
  crypto::PublicKey beacon;
  std::vector<Byte> receipt;
};

struct StocktakeAnswer {
  HostStatement statement;
  Digest digest{};  ///< The digest of the signed statement, used as the beacon sessions' nonce.
  std::vector<BeaconReceipt> receipts;
};

/// Returns the nonce that the GPUs and the TPM must sign.
[[nodiscard]] Digest number_for(const Digest& challenge, const crypto::PublicKey& key);

/// Checks only the format and the signature of the answer's own key. It does not verify the
/// reports, the TPM quote or the receipts. Errors: errc::stocktake_form, errc::cose_*,
/// errc::cbor_*.
[[nodiscard]] Result<StocktakeAnswer> parse_answer(ByteView file);

/// Returns a COSE_Sign1 message. Beacon sessions refer to it by its SHA-256.
[[nodiscard]] std::vector<Byte> sign_statement(const HostStatement& statement,
                                               const crypto::SecretKey& key);
[[nodiscard]] std::vector<Byte> print_answer(ByteView signed_statement,
                                             const std::vector<BeaconReceipt>& receipts);

/// True if the file begins like an answer.
[[nodiscard]] bool is_answer_file(ByteView file);

}  // namespace daymark::stocktake
