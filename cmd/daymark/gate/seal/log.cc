// daymark gate seal log, daymark verify releases: shows and verifies which GPUs received a key.
#include <filesystem>

#include "common/commands.h"
#include "common/options.h"
#include "gate/seal/shared.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/log_audit.h"
#include "daymark/sealing/release_service.h"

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
  std::error_code none;
  // Given a key file, show the log next to it.
  const std::string beside = sealing::release_log_of(named);
  const std::string& file = std::filesystem::exists(beside, none) ? beside : named;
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
