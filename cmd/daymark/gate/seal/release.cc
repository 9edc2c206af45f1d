// daymark gate seal release: answers a host's key request according to the policy.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include "gate/seal/shared.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/release_service.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::cli {

namespace {

struct ReleaseOptions {
  std::string request;
  std::string key;
  std::string policy;
  std::string challenge;
  std::string out;
};

Outcome<sealing::KeyRequest> question_of(const ReleaseOptions& options, ByteView request,
                                         UnixMillis now) {
  sealing::KeyRequest out{request, {}, {}, now};
  if (!options.policy.empty()) {
    DAYMARK_TRY(out.policy, read_text(options.policy, sealing::policy_size_max));
  }
  DAYMARK_TRY(out.challenge, challenge_option(options.challenge));
  return out;
}

nlohmann::ordered_json json_of(const sealing::Release& release) {
  return {{"number", release.number}, {"chip", to_hex(crypto::chip_id(release.chip).view())}};
}

Exit print_release_refusal(const sealing::ReleaseAnswer& answer, const std::string& log,
                           const Session& session) {
  const Failure& why = answer.grant.error();
  nlohmann::ordered_json json = json_of(answer.release);
  json["released"] = false;
  json["clause"] = why.subject;
  json["reason"] = error_json(why.error.code, session.language());
  json["detail"] = why.detail;
  json["log"] = log;
  session.print(json, fmt::format("not released: {}\nrecorded as entry {} of {}",
                                  describe(why, session.language()), answer.release.number, log));
  return Exit::negative;
}

std::string text_of_grant(const nlohmann::ordered_json& json) {
  const auto text = [&](const char* name) { return json[name].get<std::string>(); };
  return fmt::format(
      "{}: released to GPU {} until {} ({}: root on its host can keep the decrypted data)\n"
      "{}recorded as entry {} of {}",
      text("grant"), text("chip"), text("ends"), text("level"),
      json["trial"].get<bool>()
          ? "The fleet has a trial charter, so one person may hold all of its keys.\n"
          : "",
      json["number"].get<std::uint64_t>(), text("log"));
}

Outcome<Exit> release_data(const ReleaseOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> request,
              sealing::read_sealing_file(options.request, sealing::request_size_max));
  if (!sealing::is_request_file(request)) return refuse(errc::sealing_form, options.request);
  DAYMARK_TRY(auto service, sealing::ReleaseService::open(options.key, builtin_zones()));
  DAYMARK_TRY(const sealing::KeyRequest question,
              question_of(options, request, session.clock()->now()));
  crypto::SystemRandom random;
  DAYMARK_TRY(const sealing::ReleaseAnswer answer, service.answer(question, random));
  if (!answer.grant) return print_release_refusal(answer, service.log_file(), session);
  const std::string out =
      options.out.empty() ? sealing::with_extension(options.request, ".grant") : options.out;
  DAYMARK_CHECK(write_file(out, *answer.grant));
  const std::string ends = to_rfc3339(answer.release.released->ends);
  nlohmann::ordered_json json = json_of(answer.release);
  json["released"] = true;
  json["grant"] = out;
  json["ends"] = ends;
  json["level"] = fmt::format("L{}", std::to_underlying(answer.level));
  json["trial"] = answer.under_trial;
  json["log"] = service.log_file();
  session.print(json, text_of_grant(json));
  return Exit::success;
}

}  // namespace

void define_gate_seal_release(CLI::App& command, Session& session) {
  auto options = std::make_shared<ReleaseOptions>();
  add_required(command, "request", options->request,
               "Request file from the host, written by `daymark gate unseal --request`");
  add_required(command, "--data-key", options->key, "Key file written by `daymark gate seal`");
  command.add_option("--policy", options->policy,
                     "Policy file to use instead of the one that the data was sealed with");
  command.add_option("--nonce", options->challenge,
                     "The nonce that you gave the host to attest (hexadecimal)");
  command.add_option("--out", options->out,
                     "Grant file to write (default: next to the request, ending in .grant)");
  command.footer(
      "Example: daymark gate seal release data.request --data-key data.key --out data.grant");
  session.on_run(command, [options, &session] { return release_data(*options, session); });
}

}  // namespace daymark::cli
