// daymark fleet restore|open-entries: restores an authority from a backup and its mirrors.
#include "daymark/authority/restore/restore.h"

#include <filesystem>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/crypto/errors.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/backups.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/setup.h"

namespace daymark::cli {

namespace {

constexpr std::size_t entry_file_max = 1UL << 30;

struct RestoreOptions {
  authority::RestoreRequest request;
  std::string charter;
  std::vector<std::string> keys;
  std::vector<std::string> opened;
};

struct OpenEntriesOptions {
  std::string file;
  std::vector<std::string> keys;
  std::string out;
};

Outcome<authority::LogEntries> read_entry_file(const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(path, entry_file_max));
  return about(authority::parse_entry_file(content), path);
}

Outcome<void> add_opening_keys(const std::vector<std::string>& files,
                               authority::EntryOpener& opener) {
  for (const std::string& file : files) {
    DAYMARK_TRY(const crypto::KeyPair keys, crypto::read_key_pair(file));
    opener.add_key(keys.open);
  }
  return {};
}

Outcome<void> add_opened_files(const std::vector<std::string>& paths,
                               authority::EntryOpener& opener) {
  for (const std::string& path : paths) {
    DAYMARK_TRY(const authority::LogEntries files, read_entry_file(path));
    for (const std::vector<Byte>& file : files)
      DAYMARK_CHECK(about(opener.add_opened(file), path));
  }
  return {};
}

Outcome<Exit> write_sealed_entries(const std::string& directory,
                                   const authority::LogEntries& sealed, const Session& session) {
  const std::string file =
      std::filesystem::path(home_folder(directory) + "/..").lexically_normal() / "restore.sealed";
  DAYMARK_CHECK(write_file(file, authority::print_entry_file(sealed)));
  const std::string text = fmt::format(
      "Nothing was restored yet, because only a party can open {} of the entries that were logged "
      "after the backup.\nSend {} to a party, who runs:\n"
      "  daymark fleet open-entries restore.sealed --key PARTY.key --out restore.opened\n"
      "Then repeat this command with `--opened restore.opened`. If a party's key is on this "
      "machine, pass it with --key instead.",
      sealed.size(), file);
  nlohmann::ordered_json error = error_json(errc::seal_not_opened, Language::english);
  error["text"] = text;
  session.print({{"error", error}, {"sealed", file}}, text);
  return Exit::not_done;
}

/// One sentence for each thing that was not recovered, with what to do about it.
std::vector<std::string> restore_advice(const authority::RestoreReport& report) {
  const authority::RecoveredRecords& records = report.records;
  std::vector<std::string> out{
      "Credentials are as they were at the backup. List them with `daymark fleet grants`, "
      "revoke again those revoked since, and grant again those granted since.",
      "Proposals, join requests, undecided denial cases, receipts and verdicts from after the "
      "backup are lost. Repeat the proposals and the cases. Before edition 3 of the charter, also "
      "repeat any `daymark gpu deny` or `daymark gpu restore`."};
  if (!report.new_chips.empty()) {
    out.push_back(fmt::format(
        "GPUs enrolled since the backup: {}. If a host joined since, its GPUs get no licence until "
        "you run `daymark down` and `daymark up --join TOKEN` on it with a new join token.",
        report.new_chips.size()));
  }
  if (records.lost_batches != 0) {
    out.push_back(fmt::format(
        "Licence batches whose licences are lost: {}. GPUs keep the licences that they have, and "
        "get the next one as usual.",
        records.lost_batches));
  }
  if (!records.unproven.empty()) {
    out.push_back(fmt::format(
        "No proof was found for log entries {}. The authority publishes such an order when it "
        "starts, unless it has expired. Otherwise submit the order, appeal or finding again.",
        fmt::join(records.unproven, ", ")));
  }
  if (!records.proven_later.empty()) {
    out.push_back(fmt::format(
        "The first proofs of log entries {} were not found. The authority may show these orders "
        "as taking effect later than they do on the GPUs.",
        fmt::join(records.proven_later, ", ")));
  }
  if (!report.skipped.empty()) {
    out.push_back(
        fmt::format("These witnesses or mirrors did not respond: {}. Replace them with `daymark "
                    "fleet admit NEW --replace OLD`.",
                    sanitise(fmt::format("{}", fmt::join(report.skipped, ", ")))));
  }
  if (report.discarded_uncosigned) {
    out.emplace_back(
        "The authority had signed entries while it was behind. No witness cosigned them, and they "
        "were left out. It publishes those orders again if it still has them and they are valid.");
  }
  return out;
}

void print_restore(const authority::RestoreRequest& request, const authority::RestoreReport& report,
                   bool is_new_machine, const Session& session) {
  std::vector<std::string> advice = restore_advice(report);
  if (is_new_machine) {
    advice.push_back(fmt::format(
        "If the lost machine had GPUs, they get new chip IDs. After `daymark up`, run `daymark "
        "gpu reinstall {}` to admit those and release the old ones. If that machine had another "
        "host name, use `daymark fleet admit` and `daymark gpu retire` instead.",
        installation::host_name()));
  }
  std::vector<std::string> chips;
  chips.reserve(report.new_chips.size());
  for (const ChipId& chip : report.new_chips)
    chips.push_back(to_hex(chip.view()));
  std::string text = fmt::format(
      "{}: restored; the log has {} entries, {} of them from after the backup\n", request.directory,
      report.log_entries, report.log_entries - report.backup_entries);
  for (const auto& [kind, count] : report.records.counts)
    text += fmt::format("  recovered {}: {}\n", kind, count);
  if (!report.replaced.empty()) {
    text += fmt::format("The previous directory is kept as {}.\n", report.replaced);
  }
  text += fmt::format(
      "\nNot recovered:\n- {}\n\nStart the authority with `daymark up`, then take "
      "a new backup.",
      fmt::join(advice, "\n- "));
  nlohmann::ordered_json out{{"directory", request.directory},
                             {"log_entries", report.log_entries},
                             {"fetched", report.log_entries - report.backup_entries},
                             {"recovered", report.records.counts},
                             {"new_chips", chips},
                             {"lost_batches", report.records.lost_batches},
                             {"replaced", nullptr},
                             {"not_recovered", advice}};
  if (!report.replaced.empty()) out["replaced"] = report.replaced;
  session.print(out, text);
}

Outcome<Exit> run_restore(RestoreOptions options, const Session& session) {
  authority::RestoreRequest& request = options.request;
  const installation::Directory home(home_folder());
  const bool is_home = request.directory.empty();
  if (is_home) request.directory = home.part(installation::key::authority);
  if (request.backup.empty()) request.backup = request.directory;
  const installation::Directory saved = installation::saved_installation(request.backup);
  const bool is_new_machine = !path_exists(home.law());
  const installation::Directory& source = is_new_machine ? saved : home;
  if (options.charter.empty() && !path_exists(source.charter())) {
    return refuse(errc::usage_wrong, home.root(),
                  "There is no installation here, and the backup has no keys. Restore a backup "
                  "that was made with --with-keys, or pass --data-dir and --charter.");
  }
  DAYMARK_TRY(request.charter,
              read_file(options.charter.empty() ? source.charter() : options.charter,
                        order::charter_size_max));
  request.local = installation::local_cosigners(source, home);
  DAYMARK_CHECK(installation::add_party_keys(home, request.opener));
  DAYMARK_CHECK(installation::add_party_keys(saved, request.opener));
  DAYMARK_CHECK(add_opening_keys(options.keys, request.opener));
  DAYMARK_CHECK(add_opened_files(options.opened, request.opener));
  DAYMARK_TRY(const authority::RestoreReport report,
              authority::restore_authority(request, *session.clock()));
  if (!report.records.sealed.empty()) {
    return write_sealed_entries(request.directory, report.records.sealed, session);
  }
  const bool copies_keys = is_home && is_new_machine && path_exists(saved.law());
  if (copies_keys) DAYMARK_CHECK(installation::copy_keys_and_settings(saved, home));
  print_restore(request, report, copies_keys, session);
  return Exit::success;
}

Outcome<Exit> run_open_entries(const OpenEntriesOptions& options, const Session& session) {
  authority::EntryOpener opener;
  DAYMARK_CHECK(add_opening_keys(options.keys, opener));
  DAYMARK_TRY(const authority::LogEntries sealed, read_entry_file(options.file));
  authority::LogEntries opened;
  for (const std::vector<Byte>& entry : sealed) {
    if (auto file = opener.open(entry)) opened.push_back(*std::move(file));
  }
  if (opened.empty()) {
    return refuse(errc::seal_not_opened, options.file,
                  "use the key that the charter named when the entries were logged");
  }
  DAYMARK_CHECK(write_file(options.out, authority::print_entry_file(opened), FileMode::secret));
  const bool is_all = opened.size() == sealed.size();
  session.print(
      {{"out", options.out}, {"opened", opened.size()}, {"entries", sealed.size()}},
      fmt::format("{}: opened {} of {} entries. Send it to the authority's operator.{}",
                  options.out, opened.size(), sealed.size(),
                  is_all ? "" : " The rest need another party's key, or an earlier one."));
  return exit_of(is_all);
}

}  // namespace

void define_fleet_open_entries(CLI::App& command, Session& session) {
  auto options = std::make_shared<OpenEntriesOptions>();
  add_required(command, "file", options->file, "File written by `daymark fleet restore`");
  add_required(command, "--key", options->keys, "The party's secret key file (repeatable)")
      ->allow_extra_args(false);
  add_required(command, "--out", options->out, "File to write");
  command.footer(
      "Example: daymark fleet open-entries restore.sealed --key owner.key --out restore.opened");
  session.on_run(command, [options, &session] { return run_open_entries(*options, session); });
}

void define_fleet_restore(CLI::App& command, Session& session) {
  auto options = std::make_shared<RestoreOptions>();
  command.add_option("backup", options->request.backup,
                     "Backup directory (default: catch up the authority's directory as it is)");
  command.add_option("--data-dir", options->request.directory,
                     "The authority's directory (default: the installation's)");
  command.add_option("--charter", options->charter,
                     "The fleet's first charter (default: the installation's)");
  add_repeatable(
      command, "--key", options->keys,
      "A party's secret key file, to open the orders logged after the backup (repeatable)");
  add_repeatable(command, "--opened", options->opened,
                 "File written by `daymark fleet open-entries` (repeatable)");
  add_repeatable(command, "--mirror-url", options->request.mirrors,
                 "URL or directory of another mirror or witness to fetch from (repeatable)");
  command.add_flag("--skip-unreachable", options->request.skip_unreachable,
                   "Continue without witnesses and mirrors that are lost for good");
  command.footer("Example: daymark fleet restore /mnt/backups/monday");
  session.on_run(command, [options, &session] { return run_restore(*options, session); });
}

}  // namespace daymark::cli
