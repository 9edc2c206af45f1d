#include "gate/unseal/request.h"

#include "common/home.h"
#include "gate/seal/shared.h"
#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/authority/client/bundle_collector.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::cli {

namespace {

Outcome<std::vector<Byte>> fetch_history(const AuthorityAccess& access, const ChipId& chip,
                                         const std::vector<Byte>& attestation) {
  DAYMARK_TRY(const auto charter, home_charter(access));
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(access));
  auto out = client::collect_bundle(server, {chip, charter, attestation, {}});
  if (!out && out.error().error.code == errc::authority_refused) {
    out.error().detail +=
        "; only the GPU's own host, operators and auditors may read its records (use --credential)";
  }
  return out;
}

/// If no GPU is selected, the installation's first one represents the machine.
Outcome<std::string> socket_of_any(GovernorAccess access) {
  DAYMARK_TRY(const auto home, home_context());
  const bool is_unspecified = access.socket.empty() && access.chip.empty() && home;
  if (is_unspecified && !home->chips.empty()) access.chip = home->chips.front().id;
  return socket_of(access);
}

}  // namespace

unseal::RequestKeys home_request_keys() {
  return unseal::RequestKeys(home_folder() + "/unsealing");
}

Outcome<unseal::PendingRequest> request_from_options(const UnsealRequestOptions& options,
                                                     const sealing::FoundHeader& sealed) {
  unseal::RequestInputs inputs;
  DAYMARK_TRY(const std::string socket, socket_of_any(options.governor));
  inputs.governor = agent::socket_transport(socket);
  inputs.history = std::bind_front(fetch_history, options.authority);
  DAYMARK_TRY(inputs.challenge, challenge_option(options.challenge));
  if (!options.tpm_document.empty()) {
    DAYMARK_TRY(inputs.tpm_enrolment, read_file(options.tpm_document, evidence::tpm_enrolment_max));
  }
  crypto::SystemRandom random;
  return unseal::make_request(sealed, inputs, home_request_keys(), random);
}

Outcome<Exit> request_release(const UnsealRequestOptions& options, const Session& session) {
  DAYMARK_TRY(const sealing::SealedFile sealed, sealing::open_sealed(options.sealed));
  DAYMARK_TRY(const unseal::PendingRequest request, request_from_options(options, sealed.found));
  const std::string out =
      options.out.empty() ? sealing::with_extension(options.sealed, ".request") : options.out;
  if (const Outcome<void> written = write_file(out, request.file); !written) {
    home_request_keys().erase(request.key);
    return std::unexpected(written.error());
  }
  DAYMARK_TRY(const sealing::ReleasePolicy policy,
              sealing::parse_policy(sealed.found.header.policy));
  const Outcome<void> met =
      unseal::predict_answer(request.file, sealed.found, builtin_zones(), session.clock()->now());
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
  text += fmt::format(
      "When you have the grant, run: daymark gate unseal {} --grant GRANT --out DIRECTORY",
      options.sealed);
  session.print(json, text);
  return exit_of(met.has_value());
}

}  // namespace daymark::cli
