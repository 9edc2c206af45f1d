#include "unseal/request.h"

#include "bundle/collect.h"
#include "evidence/governor.h"
#include "common/home.h"
#include "seal/files.h"
#include "unseal/key.h"
#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/authority/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/sealing/judge.h"
#include "daymark/tpm/exchange.h"

namespace daymark::cli {

namespace {

/// The chip about this statement, and its TPM about that, where the owner can know it.
Outcome<void> attest_statement(const UnsealRequestOptions& options,
                               const governor::Transport& transport, sealing::Request& out) {
  const Digest nonce = sealing::nonce_of(out.statement);
  if (options.tpm_document.empty()) {
    DAYMARK_TRY(const auto attested, governor::Client(transport).attest(nonce));
    out.attestation = attested.bytes;
    return {};
  }
  DAYMARK_TRY(std::vector<Byte> enrolment,
              read_file(options.tpm_document, evidence::tpm_enrolment_max));
  DAYMARK_TRY(const evidence::TpmAttested attested, tpm::ask_attested(transport, nonce));
  out.attestation = attested.attestation;
  out.tpm = {evidence::print_tpm_attested(attested), std::move(enrolment)};
  return {};
}

Outcome<std::vector<Byte>> statement_for(const UnsealRequestOptions& options, const Digest& sealed,
                                         const crypto::ExchangePublicKey& key) {
  sealing::RequestStatement out{sealed, key, {}};
  if (!options.challenge.empty()) {
    DAYMARK_TRY(const evidence::Challenge challenge,
                challenge_argument("--challenge", options.challenge));
    const ByteView bytes = challenge.bytes();
    out.challenge.assign(bytes.begin(), bytes.end());
  }
  return sealing::print_statement(out);
}

/// What the owner would answer, as far as the policy stands in the sealed data.
Outcome<void> foresee(ByteView request, const SealedFile& sealed,
                      const sealing::ReleasePolicy& policy, UnixMillis now) {
  DAYMARK_TRY(const auto zone, ranged_zone(policy));
  DAYMARK_CHECK(sealing::judge_request(request, {policy, sealed.found.id, now, zone, {}}));
  return {};
}

/// The fleet's records of this chip, up to what it attested.
Outcome<std::vector<Byte>> history_of(const UnsealRequestOptions& options,
                                      const governor::Transport& transport,
                                      const std::vector<Byte>& attestation) {
  DAYMARK_TRY(const governor::Identity identity, governor::Client(transport).identify());
  auto out = collect_bundle(options.authority, crypto::chip_id(identity.chip), attestation);
  if (!out && out.error().error.code == errc::authority_refused) {
    out.error().detail +=
        "; only the GPU's own host, operators and auditors may read its records (use --credential)";
  }
  return out;
}

/// Any chip of the machine speaks for it.
Outcome<std::string> socket_of_any(GovernorAccess access) {
  DAYMARK_TRY(const auto home, home_context());
  const bool is_open = access.socket.empty() && access.chip.empty() && home;
  if (is_open && !home->chips.empty()) access.chip = home->chips.front().id;
  return socket_of(access);
}

/// The request around a key, by chip and authority.
Outcome<std::vector<Byte>> request_for(const UnsealRequestOptions& options,
                                       const SealedFile& sealed,
                                       const crypto::ExchangePublicKey& key) {
  DAYMARK_TRY(const sealing::ReleasePolicy policy,
              sealing::parse_policy(sealed.found.header.policy));
  DAYMARK_TRY(const std::string socket, socket_of_any(options.governor));
  const governor::Transport transport = agent::socket_transport(socket);
  sealing::Request out;
  DAYMARK_TRY(out.statement, statement_for(options, sealed.found.id, key));
  DAYMARK_CHECK(attest_statement(options, transport, out));
  // Where the owner names chips alone, the fleet's records are nobody's business.
  if (policy.charter) {
    DAYMARK_TRY(out.history, history_of(options, transport, out.attestation));
  }
  return sealing::print_request(out);
}

}  // namespace

Outcome<ReadyRequest> make_request(const UnsealRequestOptions& options, const SealedFile& sealed) {
  crypto::SystemRandom random;
  DAYMARK_TRY(const crypto::ExchangePublicKey key, make_request_key(random));
  auto file = request_for(options, sealed, key);
  if (file) return ReadyRequest{*std::move(file), key};
  delete_request_key(key);
  return std::unexpected(file.error());
}

Outcome<Exit> request_release(const UnsealRequestOptions& options, const Session& session) {
  DAYMARK_TRY(const SealedFile sealed, open_sealed(options.sealed));
  DAYMARK_TRY(const ReadyRequest request, make_request(options, sealed));
  const std::string out =
      options.out.empty() ? with_ending(options.sealed, ".request") : options.out;
  if (const Outcome<void> written = write_file(out, request.file); !written) {
    delete_request_key(request.key);
    return std::unexpected(written.error());
  }
  DAYMARK_TRY(const sealing::ReleasePolicy policy,
              sealing::parse_policy(sealed.found.header.policy));
  const Outcome<void> met = foresee(request.file, sealed, policy, session.clock()->now());
  nlohmann::ordered_json json{
      {"request", out}, {"sealed", to_hex(sealed.found.id)}, {"meets", met.has_value()}};
  std::string text = fmt::format("{}: send this request to the data's owner within {}\n", out,
                                 to_words(policy.request_age));
  if (!met) {
    json["clause"] = met.error().subject;
    json["reason"] = error_json(met.error().error.code, session.language());
    text += fmt::format("The policy in the sealed file would refuse this request: {}\n",
                        describe(met.error(), session.language()));
  }
  text +=
      fmt::format("When you have the grant, run: daymark unseal {} --grant GRANT --out DIRECTORY",
                  options.sealed);
  session.print(json, text);
  return exit_of(met.has_value());
}

}  // namespace daymark::cli
