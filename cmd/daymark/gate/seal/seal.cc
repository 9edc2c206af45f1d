// daymark gate seal: the data owner's side. It encrypts data, releases the key to GPUs that meet
// the policy, and logs each decision. `daymark verify releases` verifies that log.
#include <filesystem>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include "gate/seal/shared.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/level_name.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/progress.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/crypto/random.h"
#include "daymark/net/signals.h"
#include "daymark/sealing/encrypt.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/log_audit.h"
#include "daymark/sealing/release_service.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::cli {

namespace {

struct SealOptions {
  sealing::SealPaths paths;
  std::string policy;
};

/// The total for the progress bar. It is not computed when there is no terminal to show it.
std::uint64_t total_size(const std::string& path, const Session& session) {
  std::error_code failed;
  if (!session.at_terminal()) return 0;
  if (!std::filesystem::is_directory(path, failed)) return std::filesystem::file_size(path, failed);
  std::uint64_t out = 0;
  for (std::filesystem::recursive_directory_iterator at(path, failed), end; !failed && at != end;
       at.increment(failed)) {
    std::error_code ignored;
    if (at->is_regular_file(ignored)) out += at->file_size(ignored);
  }
  return out;
}

Outcome<sealing::SealSummary> seal_with_progress(const sealing::SealPaths& paths,
                                                 const std::string& policy,
                                                 const Session& session) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  Progress progress("seal", total_size(paths.data, session));
  crypto::SystemRandom random;
  return sealing::seal_data(paths, policy, random, [&](std::uint64_t done) -> Outcome<void> {
    if (stop.token().stop_requested()) return refuse(errc::interrupted, paths.out);
    progress.advance_to(done);
    return {};
  });
}

Outcome<Exit> run_seal(const SealOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string policy, sealing::read_policy_file(options.policy, builtin_zones()));
  DAYMARK_TRY(const sealing::SealPaths paths, sealing::resolve_seal_paths(options.paths));
  DAYMARK_TRY(const sealing::SealSummary sealed, seal_with_progress(paths, policy, session));
  session.print(
      {{"sealed", paths.out},
       {"key", paths.key},
       {"id", to_hex(sealed.id)},
       {"files", sealed.count.files},
       {"bytes", sealed.count.bytes}},
      fmt::format("{}: {} files, {} bytes. Send this file to the host.\n"
                  "{}: the key. Keep it secret; the data cannot be decrypted without it.\n"
                  "Next, run this on the host: daymark gate unseal --request {}",
                  paths.out, sealed.count.files, sealed.count.bytes, paths.key,
                  std::filesystem::path(paths.out).filename().string()));
  return Exit::success;
}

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
  json["level"] = level_name(answer.level);
  json["trial"] = answer.under_trial;
  json["log"] = service.log_file();
  session.print(json, text_of_grant(json));
  return Exit::success;
}

using sealing::Release;
using sealing::ReleaseLog;

nlohmann::ordered_json json_of_release(const Release& release, Language language) {
  nlohmann::ordered_json out{{"number", release.number},
                             {"time", to_rfc3339(release.time)},
                             {"chip", to_hex(crypto::chip_id(release.chip).view())},
                             {"released", release.released.has_value()}};
  if (release.released) {
    out["ends"] = to_rfc3339(release.released->ends);
    return out;
  }
  out["clause"] = release.clause;
  out["reason"] = error_json(release.refusal, language);
  return out;
}

std::vector<std::string> row_of_release(const Release& release) {
  const std::string what =
      release.released
          ? "released until " + to_rfc3339(release.released->ends)
          : fmt::format("refused: {} ({})", entry_of(release.refusal).name, release.clause);
  return {std::to_string(release.number), to_rfc3339(release.time),
          to_hex(crypto::chip_id(release.chip).view()), what};
}

nlohmann::ordered_json json_of_log(const ReleaseLog& log, Language language) {
  nlohmann::ordered_json out{{"sealed", to_hex(log.sealed.id)},
                             {"owner", to_hex(log.sealed.header.owner.bytes)},
                             {"entries", nlohmann::ordered_json::array()}};
  for (const sealing::LogEntry& entry : log.entries)
    out["entries"].push_back(json_of_release(entry.release, language));
  return out;
}

std::string text_of_log(const ReleaseLog& log) {
  const std::string out = fmt::format("sealed data {}\n", to_hex(log.sealed.id));
  if (log.entries.empty()) return out + "No requests have been answered yet.\n";
  TextTable table({{Align::right, 5}});
  for (const sealing::LogEntry& entry : log.entries)
    table.add_row(row_of_release(entry.release));
  return out + table.str();
}

Outcome<Exit> show_releases(const std::string& named, const Session& session) {
  // Given a key file, show the log next to it.
  const std::string beside = sealing::release_log_of(named);
  const std::string& file = path_exists(beside) ? beside : named;
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, sealing::log_size_max));
  if (!sealing::is_release_log(content)) return refuse(errc::sealing_form, file);
  DAYMARK_TRY(const ReleaseLog log, sealing::read_log(content));
  session.print(json_of_log(log, session.language()), text_of_log(log));
  return Exit::success;
}

struct VerifyReleasesOptions {
  std::string file;
  sealing::AuditFiles others;
};

Outcome<Exit> verify_releases(const VerifyReleasesOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(options.file, sealing::log_size_max));
  const Language language = session.language();
  const auto log = sealing::audit_log(content, options.others, builtin_zones());
  if (!log) {
    const Failure& why = log.error();
    session.print({{"result", "refused"},
                   {"part", why.subject},
                   {"reason", error_json(why.error.code, language)},
                   {"detail", why.detail}},
                  "refused: " + describe(why, language));
    return Exit::negative;
  }
  const bool is_known = !options.others.sealed.empty();
  const Errc reason = is_known ? errc::releases_verified : errc::releases_untrusted;
  nlohmann::ordered_json json = json_of_log(*log, language);
  json["result"] = is_known ? "verified" : "consistent";
  json["reason"] = error_json(reason, language);
  session.print(json, fmt::format("{}{}: {}", text_of_log(*log), json["result"].get<std::string>(),
                                  sentence(reason, language)));
  return is_known ? Exit::success : Exit::not_done;
}

}  // namespace

void define_gate_seal(CLI::App& command, Session& session) {
  auto options = std::make_shared<SealOptions>();
  CLI::Option* data =
      command.add_option("data", options->paths.data, "File or directory to encrypt");
  command.add_option(
      "--policy", options->policy,
      "Policy that defines which GPUs may receive the key (JSON; see docs/spec/sealed-data.md)");
  command.add_option("--out", options->paths.out,
                     "Sealed file to write (default: next to the data, ending in .sealed)");
  command.add_option("--data-key", options->paths.key,
                     "Key file to write (default: next to the sealed file, ending in .key)");
  command.footer(
      "Example: daymark gate seal records/ --policy policy.json --out records.sealed\n"
      "Example policy: {\"charter\": \"3ba5…\", \"licence\": true, \"lasts\": \"8h\",\n"
      "  \"zone\": {\"near\": \"1.35,103.82\", \"within_km\": 500}}");
  // Otherwise an extra argument after a subcommand would be taken as the data to seal.
  for (CLI::App* const other : command.get_subcommands({}))
    other->excludes(data);
  command.callback([options, &command, &session] {
    if (!command.get_subcommands().empty()) return;
    if (options->paths.data.empty() || options->policy.empty()) {
      throw CLI::RequiredError("A file or directory to seal, together with --policy,");
    }
    session.run([&] { return run_seal(*options, session); });
  });
}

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

void define_gate_seal_log(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  add_required(command, "file", *file, "The release log, or the key file next to it");
  command.footer("Example: daymark gate seal log data.key");
  session.on_run(command, [file, &session] { return show_releases(*file, session); });
}

void define_verify_releases(CLI::App& command, Session& session) {
  auto options = std::make_shared<VerifyReleasesOptions>();
  add_required(command, "file", options->file, "The release log");
  command.add_option("--sealed", options->others.sealed, "Sealed file that the log must refer to");
  command.add_option("--grant", options->others.grants,
                     "Grant file whose release must be in the log; repeatable");
  command.footer("Example: daymark verify releases data.releases --sealed data.sealed");
  session.on_run(command, [options, &session] { return verify_releases(*options, session); });
}

}  // namespace daymark::cli
