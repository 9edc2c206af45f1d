// Builds a request for the key to sealed data: a new one-time key, attested by a GPU's governor.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "daymark/gate/unseal/request_keys.h"
#include "daymark/governor/client.h"
#include "daymark/sealing/release_log.h"

namespace daymark::unseal {

/// Returns a bundle of the chip's history that ends with `attestation`.
using FetchHistory = std::function<Outcome<std::vector<Byte>>(
    const ChipId& chip, const std::vector<Byte>& attestation)>;

struct RequestInputs {
  governor::Transport governor;
  FetchHistory history;         ///< Called only if the policy names a charter.
  std::vector<Byte> challenge;  ///< The owner's nonce, if there is one.
  /// The maker's record of the host's TPM. If it is given, the TPM also attests the request.
  std::optional<std::vector<Byte>> tpm_enrolment;
};

/// A request whose secret key is stored until the grant arrives.
struct PendingRequest {
  std::vector<Byte> file;
  crypto::ExchangePublicKey key;
};

/// Errors: those of the governor, of `inputs.history` and of RequestKeys::create. After an error no
/// key is left behind.
[[nodiscard]] Outcome<PendingRequest> make_request(const sealing::FoundHeader& sealed,
                                                   const RequestInputs& inputs,
                                                   const RequestKeys& keys, Random& random);

/// Evaluates a request against the policy in the sealed data. The owner may use another policy, so
/// this is only a prediction. Errors: those of sealing::judge_request.
[[nodiscard]] Outcome<void> predict_answer(ByteView request, const sealing::FoundHeader& sealed,
                                           const sealing::ZoneOf& zones, UnixMillis now);

}  // namespace daymark::unseal
