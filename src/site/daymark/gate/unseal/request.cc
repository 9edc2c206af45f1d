#include "daymark/gate/unseal/request.h"

#include <utility>

#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/tpm/exchange.h"

namespace daymark::unseal {

namespace {

Outcome<void> attest_statement(const RequestInputs& inputs, sealing::Request& request) {
  const Digest nonce = sealing::nonce_of(request.statement);
  if (!inputs.tpm_enrolment) {
    DAYMARK_TRY(const auto attested, governor::Client(inputs.governor).attest(nonce));
    request.attestation = attested.bytes;
    return {};
  }
  DAYMARK_TRY(const evidence::TpmAttested attested, tpm::ask_attested(inputs.governor, nonce));
  request.attestation = attested.attestation;
  request.tpm = {evidence::print_tpm_attested(attested), *inputs.tpm_enrolment};
  return {};
}

Outcome<std::vector<Byte>> encode_request(const sealing::FoundHeader& sealed,
                                          const RequestInputs& inputs,
                                          const crypto::ExchangePublicKey& key) {
  DAYMARK_TRY(const sealing::ReleasePolicy policy, sealing::parse_policy(sealed.header.policy));
  sealing::Request out;
  out.statement = sealing::print_statement({sealed.id, key, inputs.challenge});
  DAYMARK_CHECK(attest_statement(inputs, out));
  // A policy that only lists chips does not need the fleet's records, so they are not disclosed.
  if (policy.charter) {
    DAYMARK_TRY(const governor::Identity identity, governor::Client(inputs.governor).identify());
    DAYMARK_TRY(out.history, inputs.history(crypto::chip_id(identity.chip), out.attestation));
  }
  return sealing::print_request(out);
}

}  // namespace

Outcome<PendingRequest> make_request(const sealing::FoundHeader& sealed,
                                     const RequestInputs& inputs, const RequestKeys& keys,
                                     Random& random) {
  DAYMARK_TRY(const crypto::ExchangePublicKey key, keys.create(random));
  auto file = encode_request(sealed, inputs, key);
  if (file) return PendingRequest{*std::move(file), key};
  keys.erase(key);
  return std::unexpected(file.error());
}

Outcome<void> predict_answer(ByteView request, const sealing::FoundHeader& sealed,
                             const sealing::ZoneOf& zones, UnixMillis now) {
  DAYMARK_TRY(const sealing::ReleasePolicy policy, sealing::parse_policy(sealed.header.policy));
  DAYMARK_TRY(const auto zone, zones(policy));
  DAYMARK_CHECK(sealing::judge_request(request, {policy, sealed.id, now, zone, {}}));
  return {};
}

}  // namespace daymark::unseal
