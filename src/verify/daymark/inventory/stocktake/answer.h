// One host's answer to a stocktake: what its accelerators and its TPM signed for one number, and
// what beacons measured meanwhile.
//
//   answer    = ["daymark-stocktake-answer-v1", statement, [* [beacon key, receipt]]]
//   statement = COSE_Sign1 by the answer's key, "daymark stocktake answer v1":
//               [1, challenge digest, key, hall, description, [* report], tpm or null]
//
// The key is drawn for one answer. The number that accelerators and TPM sign comes from challenge
// and key, so that no older evidence fits and no other answer can use it. The sessions with beacons
// are run by the same key, with the statement's digest as nonce: a receipt shows when the whole
// statement existed, and how far from the beacon whoever held the key was.
// docs/spec/inventory.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/host_identity.h"

namespace daymark::stocktake {

/// Largest answer file: 64 accelerators with their chains.
inline constexpr std::size_t answer_size_max = 4UL << 20;
/// Largest report, chain, attested structure, key or certificate in it.
inline constexpr std::size_t evidence_size_max = 0xFFFF;
inline constexpr std::size_t receipts_max = 256;

/// An accelerator's own signed report.
struct SignedReport {
  std::string uuid;  ///< of the described device that it belongs to, by the host's word
  std::string kind;  ///< device::Attestation::kind: "nvidia-spdm"
  std::vector<Byte> report;
  std::string chain;  ///< PEM, leaf first
};

/// The host's TPM about the description; see evidence::HostEvidence.
struct TpmStatement {
  std::vector<Byte> attest;
  std::vector<Byte> signature;
  std::vector<Byte> key;
  std::vector<Byte> endorsement;  ///< certificate, DER; may be empty
};

struct HostStatement {
  Digest challenge{};     ///< digest_of_challenge
  crypto::PublicKey key;  ///< of this answer
  std::string hall;       ///< where the host says it stands; may be empty
  /// A file of evidence/host_identity.h whose nonce is number_for(challenge, key).
  std::vector<Byte> description;
  std::vector<SignedReport> reports;
  std::optional<TpmStatement> tpm;
};

/// What one beacon signed for the session of this answer's key.
struct BeaconReceipt {
  crypto::PublicKey beacon;
  std::vector<Byte> receipt;
};

struct StocktakeAnswer {
  HostStatement statement;
  Digest digest{};  ///< of the signed statement: the nonce of its sessions with beacons
  std::vector<BeaconReceipt> receipts;
};

/// What accelerators and TPM are asked to sign.
[[nodiscard]] Digest number_for(const Digest& challenge, const crypto::PublicKey& key);

/// Checks form and the signature of the answer's own key, nothing else: who that is, what was
/// reported and where it was stay open. Errors: errc::stocktake_form, errc::cose_*, errc::cbor_*.
[[nodiscard]] Result<StocktakeAnswer> parse_answer(ByteView file);

/// The COSE_Sign1 that sessions with beacons then name by its SHA-256.
[[nodiscard]] std::vector<Byte> sign_statement(const HostStatement& statement,
                                               const crypto::SecretKey& key);
[[nodiscard]] std::vector<Byte> print_answer(ByteView signed_statement,
                                             const std::vector<BeaconReceipt>& receipts);

/// Whether a file begins as an answer.
[[nodiscard]] bool is_answer_file(ByteView file);

}  // namespace daymark::stocktake
