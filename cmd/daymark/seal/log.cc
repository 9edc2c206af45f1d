// daymark seal log, daymark verify releases: what was released to whom.
#include <filesystem>

#include "seal/desk.h"
#include "seal/files.h"
#include "seal/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/sealing/errors.h"

namespace daymark::cli {

namespace {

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

std::string line_of_release(const Release& release) {
  const std::string what =
      release.released
          ? "released until " + to_rfc3339(release.released->ends)
          : fmt::format("refused: {} ({})", entry_of(release.refusal).name, release.clause);
  return fmt::format("{:>5}  {}  {}  {}\n", release.number, to_rfc3339(release.time),
                     to_hex(crypto::chip_id(release.chip).view()), what);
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
  std::string out = fmt::format("sealed data {}\n", to_hex(log.sealed.id));
  if (log.entries.empty()) return out + "No requests have been answered yet.\n";
  for (const sealing::LogEntry& entry : log.entries)
    out += line_of_release(entry.release);
  return out;
}

Outcome<Exit> show_releases(const std::string& named, const Session& session) {
  std::error_code none;
  // Given a key file, show the log next to it.
  const std::string beside = release_log_of(named);
  const std::string& file = std::filesystem::exists(beside, none) ? beside : named;
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, sealing::log_size_max));
  if (!sealing::is_release_log(content)) return refuse(errc::sealing_form, file);
  DAYMARK_TRY(const ReleaseLog log, sealing::read_log(content));
  session.print(json_of_log(log, session.language()), text_of_log(log));
  return Exit::success;
}

struct JudgeLogOptions {
  std::string file;
  std::string sealed;
  std::vector<std::string> grants;
};

/// Whether the log is about these data, and has the releases that others hold grants of.
Outcome<void> check_others(const JudgeLogOptions& options, const ReleaseLog& log) {
  if (!options.sealed.empty()) {
    DAYMARK_TRY(const SealedFile sealed, open_sealed(options.sealed));
    if (sealed.found.id != log.sealed.id) return refuse(errc::sealing_other, options.sealed);
  }
  for (const std::string& file : options.grants) {
    DAYMARK_TRY(const std::vector<Byte> content, read_file(file, sealing::grant_size_max));
    DAYMARK_TRY(const sealing::Grant grant, about(sealing::parse_grant(content), file));
    DAYMARK_CHECK(sealing::verify_grant(grant, log.sealed));
    const bool is_there = std::ranges::find(log.entries, crypto::sha256(grant.record),
                                            &sealing::LogEntry::digest) != log.entries.end();
    if (!is_there) return refuse(errc::releases_missing, file);
  }
  return {};
}

/// The log, and what does not hold in it or by it.
Outcome<ReleaseLog> judged_log(const JudgeLogOptions& options, ByteView content) {
  DAYMARK_TRY(ReleaseLog log, sealing::read_log(content));
  DAYMARK_CHECK(check_others(options, log));
  DAYMARK_CHECK(sealing::judge_log(log, ranged_zone));
  return log;
}

Outcome<Exit> verify_releases(const JudgeLogOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(options.file, sealing::log_size_max));
  const Language language = session.language();
  const auto log = judged_log(options, content);
  if (!log) {
    const Failure& why = log.error();
    session.print({{"result", "refused"},
                   {"part", why.subject},
                   {"reason", error_json(why.error.code, language)},
                   {"detail", why.detail}},
                  "refused: " + describe(why, language));
    return Exit::negative;
  }
  const bool is_known = !options.sealed.empty();
  const Errc reason = is_known ? errc::releases_verified : errc::releases_untrusted;
  nlohmann::ordered_json json = json_of_log(*log, language);
  json["result"] = is_known ? "verified" : "consistent";
  json["reason"] = error_json(reason, language);
  session.print(json, fmt::format("{}{}: {}", text_of_log(*log), json["result"].get<std::string>(),
                                  sentence(reason, language)));
  return is_known ? Exit::success : Exit::not_done;
}

}  // namespace

void add_seal_log(CLI::App& family, Session& session) {
  auto file = std::make_shared<std::string>();
  CLI::App* command =
      family.add_subcommand("log", "List every request for the sealed data and its outcome");
  command->add_option("file", *file, "The release log, or the key file next to it")->required();
  command->footer("Example: daymark seal log data.key");
  session.on_run(*command, [file, &session] { return show_releases(*file, session); });
}

void add_verify_releases(CLI::App& family, Session& session) {
  auto options = std::make_shared<JudgeLogOptions>();
  CLI::App* command = family.add_subcommand(
      "releases", "Verify a log of which GPUs received the key to sealed data");
  command->add_option("file", options->file, "The release log")->required();
  command->add_option("--sealed", options->sealed, "Sealed file that the log must refer to");
  command->add_option("--grant", options->grants,
                      "Grant file whose release must be in the log; repeatable");
  command->footer("Example: daymark verify releases data.releases --sealed data.sealed");
  session.on_run(*command, [options, &session] { return verify_releases(*options, session); });
}

}  // namespace daymark::cli
