// The messages about a governor's TPM. They share the governor's socket and message format
// (governor/message.h), but its host answers them and they never reach the core.
//
//   [1, 64]                      -> identity of the TPM        (evidence/tpm/tpm_binding.h)
//   [1, 65, [blob, seed]]        -> the secret of the credential
//   [1, 66, nonce]               -> an attestation with that nonce, bound to the TPM
//   [1, 67, 0 or 1]              -> the key sealed again (tpm/chip_key.h): 0 for the next boots,
//   with
//                                   one byte, for how many resets; 1 as a spare file, with its
//                                   content
//
// A governor without a TPM refuses all of them with errc::gov_operation.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "daymark/governor/client.h"
#include "daymark/tpm/port.h"

namespace daymark::tpm {

enum class TpmOp : std::uint8_t { identify = 64, activate = 65, attest = 66, reseal = 67 };

/// A parsed request.
struct TpmRequest {
  TpmOp op = TpmOp::identify;
  evidence::TpmCredential credential;
  std::vector<Byte> nonce;
  bool spare = false;  ///< Used only by a request to reseal.
};

/// Returns nothing if the request is not about the TPM. The core then handles it, even if it is
/// malformed. Errors: errc::gov_message, errc::cbor_*.
[[nodiscard]] std::optional<Result<TpmRequest>> parse_tpm_request(ByteView request);
[[nodiscard]] std::vector<Byte> print_tpm_request(const TpmRequest& request);

/// Asks the core for an attestation with this nonce, and returns it or the core's refusal.
using AttestCore = std::function<Outcome<std::vector<Byte>>(ByteView nonce)>;

/// Returns the host's response to a request about the TPM, or nothing if it is for the core.
[[nodiscard]] std::optional<std::vector<Byte>> answer_tpm_request(ByteView request, Port& port,
                                                                  const AttestCore& attest);

// These are the client's functions. Errors: the host's refusal, those of the transport,
// errc::tpm_document.
[[nodiscard]] Outcome<evidence::TpmIdentity> ask_identity(const governor::Transport& transport);
[[nodiscard]] Outcome<evidence::TpmAttested> ask_attested(const governor::Transport& transport,
                                                          ByteView nonce);

/// Has the key sealed so that it opens in the next boots even if PCR 7 changes. Returns for how
/// many TPM resets that lasts. Errors: as above, errc::tpm_reseal_unknown.
[[nodiscard]] Outcome<unsigned> ask_next_boots(const governor::Transport& transport);
/// Returns the content of a spare chip.tpm. Anyone with that file and this TPM can open the key.
[[nodiscard]] Outcome<std::vector<Byte>> ask_spare(const governor::Transport& transport);

struct EnrolOptions {
  crypto::PublicKey chip;  ///< The GPU that is to be enrolled.
  UnixMillis time;
};

/// Collects the proof that a GPU's TPM is genuine and holds the attestation key: the endorsement
/// certificate, a credential activation and a first bound attestation. The maker signs the result.
/// Errors: errc::tpm_chip, errc::tpm_secret_wrong, errc::ek_*, those of verify_tpm_attested.
[[nodiscard]] Outcome<std::vector<Byte>> enrol_tpm(const governor::Transport& transport,
                                                   const EnrolOptions& options,
                                                   crypto::Signer& maker, Random& random);

}  // namespace daymark::tpm
