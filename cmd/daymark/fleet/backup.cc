// daymark fleet backup and daymark verify backup: copies an authority's directory, and verifies a
// copy.
#include "daymark/authority/storage/backup.h"

#include <filesystem>

#include "common/commands.h"
#include "common/home.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/backups.h"
#include "daymark/node/installation/setup.h"

namespace daymark::cli {

namespace {

struct BackupOptions {
  std::string directory;
  std::string out;
  bool with_keys = false;
};

struct BackupCheckOptions {
  std::string directory;
  std::string charter;
};

/// Returns a new path such as HOME/backups/2031-05-12T080000Z.
std::string default_backup_path(const installation::Directory& home, UnixMillis now) {
  std::string name = to_rfc3339({now.value / 1000 * 1000});
  std::erase(name, ':');
  const std::string path = home.root() + "/backups/" + name;
  std::string out = path;
  for (int number = 2; path_exists(out); ++number)
    out = fmt::format("{}-{}", path, number);
  return out;
}

/// Adds the keys and the time to the new copy of the authority's directory.
Outcome<void> complete_backup(const BackupOptions& options, const installation::Directory& home,
                              UnixMillis now) {
  if (options.with_keys) {
    DAYMARK_CHECK(
        installation::copy_keys_and_settings(home, installation::saved_installation(options.out)));
  }
  return authority::record_backup(options.out, now);
}

Outcome<Exit> run_backup(BackupOptions options, const Session& session) {
  const installation::Directory home(home_folder());
  const std::string own = home.part(installation::key::authority);
  std::error_code none;
  if (options.directory.empty() && !std::filesystem::exists(own, none)) {
    return refuse(errc::usage_wrong, own,
                  "This installation has no authority. Run the command on the fleet's first "
                  "machine, or name the authority's directory.");
  }
  if (options.directory.empty()) options.directory = own;
  if (options.with_keys && !std::filesystem::equivalent(options.directory, own, none)) {
    return refuse(errc::usage_wrong, "--with-keys",
                  "Only the keys of the default installation can be included. Set DAYMARK_HOME.");
  }
  const UnixMillis now = session.clock()->now();
  if (options.out.empty()) options.out = default_backup_path(home, now);
  DAYMARK_CHECK(authority::back_up(options.directory, options.out));
  if (const Outcome<void> completed = complete_backup(options, home, now); !completed) {
    std::filesystem::remove_all(options.out, none);
    return std::unexpected(completed.error());
  }
  if (const Outcome<void> recorded = authority::record_backup(options.directory, now); !recorded) {
    session.log("The time of this backup was not recorded: " + describe(recorded.error()));
  }
  session.print(
      {{"backup", options.out}, {"with_keys", options.with_keys}},
      fmt::format("{}: backup complete; verify it with `daymark verify backup`\n{}", options.out,
                  options.with_keys
                      ? "It contains secret keys. Keep it offline, or encrypt it."
                      : "It contains no keys. To survive the loss of this machine, also "
                        "keep a backup made with --with-keys."));
  return Exit::success;
}

std::string comparison_text(std::uint64_t own, std::optional<std::uint64_t> cosigned) {
  if (!cosigned) return "No witness or mirror responded, so it may be out of date.";
  if (*cosigned <= own) return "It is up to date with the witnesses and mirrors.";
  return fmt::format(
      "It is behind the witnesses and mirrors, which have {} entries, so an authority cannot run "
      "from it.\nRestore it with `daymark fleet restore`, which fetches the rest.",
      *cosigned);
}

Outcome<Exit> run_backup_check(BackupCheckOptions options, const Session& session) {
  const installation::Directory home(home_folder());
  if (options.directory.empty()) options.directory = home.part(installation::key::authority);
  if (options.charter.empty()) options.charter = home.charter();
  DAYMARK_TRY(const std::vector<Byte> encoded, read_file(options.charter, order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), options.charter));
  DAYMARK_TRY(const authority::FolderFacts facts,
              authority::check_folder(options.directory, charter));
  DAYMARK_TRY(const std::optional<std::uint64_t> cosigned,
              authority::cosigned_entries(options.directory, facts,
                                          installation::local_cosigners(home, home)));
  nlohmann::ordered_json out{{"folder", options.directory},      {"log", facts.log},
                             {"log_entries", facts.log_entries}, {"orders", facts.orders},
                             {"cosigned_entries", nullptr},      {"behind", nullptr}};
  const bool is_behind = cosigned > facts.log_entries;
  if (cosigned) {
    out["cosigned_entries"] = *cosigned;
    out["behind"] = is_behind;
  }
  session.print(
      out, fmt::format("{}: intact{}; log {} with {} entries, {} orders\n{}", options.directory,
                       is_behind ? " but behind" : "", facts.log, facts.log_entries, facts.orders,
                       comparison_text(facts.log_entries, cosigned)));
  return Exit::success;
}

}  // namespace

void define_verify_backup(CLI::App& command, Session& session) {
  auto options = std::make_shared<BackupCheckOptions>();
  command.add_option("directory", options->directory,
                     "Directory to check (default: the installation's authority)");
  command.add_option("--charter", options->charter,
                     "The fleet's charter file (default: the installation's)");
  command.footer("Example: daymark verify backup backups/monday --charter fleet.charter");
  session.on_run(command, [options, &session] { return run_backup_check(*options, session); });
}

void define_fleet_backup(CLI::App& command, Session& session) {
  auto options = std::make_shared<BackupOptions>();
  command.add_option("directory", options->directory,
                     "The authority's directory (default: the installation's)");
  command.add_option("--out", options->out,
                     "Backup directory to create (default: backups/TIME in the installation)");
  command.add_flag("--with-keys", options->with_keys,
                   "Also copy the installation's secret keys, credentials and settings, so that it "
                   "can be restored on a new machine");
  command.footer("Example: daymark fleet backup --out /mnt/backups/monday");
  session.on_run(command, [options, &session] { return run_backup(*options, session); });
}

}  // namespace daymark::cli
