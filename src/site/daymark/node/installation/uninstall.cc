#include "daymark/node/installation/uninstall.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <fnmatch.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/phrases_internal.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::installation {

namespace {

using Path = std::filesystem::path;

/// What Daymark creates besides law/, the GPUs' directories and the services' logs. The entries are
/// named one by one, because the installation directory may also contain the user's own `log` or
/// `fleet` directory. Only the last component may have a wildcard.
constexpr auto own_files = std::to_array<std::string_view>({"authority/authority.db*",
                                                            "authority/batches",
                                                            "authority/grants",
                                                            "authority/log",
                                                            "authority/requests",
                                                            "authority/lock",
                                                            "authority/last-backup",
                                                            "authority/move",
                                                            "authority/moving",
                                                            "witness/checkpoints",
                                                            "witness/heads",
                                                            "mirror/checkpoints",
                                                            "mirror/heads",
                                                            "mirror/log-*",
                                                            "mirror-a/checkpoints",
                                                            "mirror-a/heads",
                                                            "mirror-a/log-*",
                                                            "mirror-b/checkpoints",
                                                            "mirror-b/heads",
                                                            "mirror-b/log-*",
                                                            "beacon/metrics.prom",
                                                            "client/agent.credential",
                                                            "client/agent.credential.new",
                                                            "client/operator.credential",
                                                            "client/auditor.credential",
                                                            "client/context.json",
                                                            "client/usage.key",
                                                            "client/usage.pub",
                                                            "client/open-console.html",
                                                            "gate/lock",
                                                            "gate/secret",
                                                            "gate/state.json",
                                                            "gate.json",
                                                            "gate.lock",
                                                            "restore.sealed",
                                                            "authority.restoring",
                                                            "pods/log",
                                                            "pods/pods",
                                                            "pods/register.key",
                                                            "pods/register.pub",
                                                            "pods/socket*",
                                                            "pods.json",
                                                            "pods.outage",
                                                            "fleet/censuses",
                                                            "fleet/lists",
                                                            "unsealing/*.open",
                                                            "unfinished/law",
                                                            "terms.json",
                                                            "rules.json",
                                                            "usage.labels",
                                                            "usage.cgroups",
                                                            "usage.collection",
                                                            "host.sock",
                                                            "host.sock.lock",
                                                            "process"});

constexpr auto own_logs =
    std::to_array<std::string_view>({"up", "authority", "witness", "mirror", "mirror-a", "mirror-b",
                                     "beacon", "signer", "host", "gate", "stocktake"});

/// law/ gets this name first, so that a partly removed installation can never be started.
Path removed_law(const Directory& directory) {
  return directory.part("law.uninstalling");
}

std::vector<Path> matching_paths(const Path& pattern) {
  std::vector<Path> out;
  std::error_code error;
  std::filesystem::directory_iterator entry(pattern.parent_path(), error);
  for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    if (::fnmatch(pattern.filename().c_str(), entry->path().filename().c_str(), 0) == 0) {
      out.push_back(entry->path());
    }
  }
  std::ranges::sort(out);
  return out;
}

/// Also removes the pattern's directory, if it is below `root` and is now empty.
Outcome<void> remove_matching(const Path& root, const Path& pattern) {
  std::error_code error;
  for (const Path& path : matching_paths(root / pattern)) {
    std::filesystem::remove_all(path, error);
    if (error) return refuse(errc::file_not_written, path.string(), error.message());
  }
  const Path parent = root / pattern.parent_path();
  if (pattern.has_parent_path() && !std::filesystem::is_symlink(parent, error) &&
      std::filesystem::is_directory(parent, error)) {
    std::filesystem::remove(parent, error);
  }
  return {};
}

/// The directories that `daymark fleet restore` set aside.
std::vector<Path> replaced_authorities(const Directory& directory) {
  constexpr std::string_view prefix = "authority.replaced-";
  std::vector<Path> out = matching_paths(directory.part(prefix) + "?*");
  std::erase_if(out, [&](const Path& path) {
    return path.filename().string().find_first_not_of("0123456789", prefix.size()) !=
           std::string::npos;
  });
  return out;
}

Outcome<Settings> settings_to_remove(const Directory& directory) {
  if (!path_exists(directory.settings()) || !path_exists(directory.charter())) {
    return refuse(errc::installation_none, directory.root());
  }
  return read_settings(directory);
}

std::vector<GovernedChip> chips_with_files(const Settings& settings) {
  std::vector<GovernedChip> out = settings.former_chips;
  out.insert(out.end(), settings.chips.begin(), settings.chips.end());
  return out;
}

Loss make_loss(const char* kind, const Translated& text) {
  return {kind, in_language(text, Language::english), text};
}

void add_gpu_losses(const Directory& directory, const Settings& settings, std::vector<Loss>& out) {
  std::vector<std::string> enrolled;
  std::vector<std::string> metered;
  for (const GovernedChip& chip : chips_with_files(settings)) {
    const std::string state = read_saved_gpu(directory, chip.name).state;
    if (path_exists(directory.chip(chip.name)) && state != "released" && state != "unprovisioned") {
      enrolled.push_back(chip.name);
    }
    std::error_code error;
    if (std::filesystem::file_size(directory.records(chip.name), error) > 0 && !error) {
      metered.push_back(chip.name);
    }
  }
  if (!enrolled.empty()) {
    out.push_back(
        make_loss("gpus", phrase::loss_gpus.format_all(fmt::to_string(fmt::join(enrolled, ", ")))));
  }
  if (!metered.empty()) {
    out.push_back(make_loss(
        "usage", phrase::loss_usage.format_all(fmt::to_string(fmt::join(metered, ", ")))));
  }
}

void add_fleet_losses(const Directory& directory, std::vector<Loss>& out) {
  std::vector<std::string> keys;
  for (const Path& file : matching_paths(directory.keys() + "/*.key"))
    keys.push_back(file.stem().string());
  if (!keys.empty()) {
    out.push_back(make_loss("keys", phrase::loss_keys.format_all(
                                        directory.keys(), fmt::to_string(fmt::join(keys, ", ")))));
  }
  if (path_exists(directory.usage_key())) {
    out.push_back(make_loss("keys", phrase::loss_usage_key.format_all(directory.usage_key())));
  }
  if (path_exists(directory.part(key::authority) + "/log")) {
    out.push_back(make_loss("log", phrase::loss_log));
  }
  for (const Path& path : replaced_authorities(directory)) {
    out.push_back(make_loss("log", phrase::loss_replaced_log.format_all(path.string())));
  }
  if (!matching_paths(directory.part(key::mirror) + "/log-*").empty()) {
    out.push_back(make_loss("log", phrase::loss_mirror));
  }
  if (path_exists(directory.gate() + "/state.json")) {
    out.push_back(make_loss("gate", phrase::loss_gate));
  }
  for (const char* const name : {"pods/log", "fleet/censuses", "fleet/lists", "unsealing"}) {
    if (path_exists(directory.part(name))) {
      out.push_back(make_loss("records", phrase::loss_records.format_all(directory.part(name))));
    }
  }
}

void add_service_loss(const Directory& directory, const Settings& settings,
                      std::vector<Loss>& out) {
  for (const NodeRole service : settings.joined_services()) {
    const std::string_view role = name_of(service);
    const auto keys = crypto::read_public_keys(directory.public_key(role));
    out.push_back(
        make_loss("charter", phrase::loss_service.format_all(role, keys ? keys->name : "OLD")));
  }
}

Outcome<void> remove_own_files(const Directory& directory) {
  const Path root = directory.root();
  // The settings are missing if an earlier attempt had already begun to delete law/, the last step.
  const std::string text = read_text(removed_law(directory) / "settings.json").value_or("");
  const Settings settings = parse_settings(text).value_or(Settings{});
  for (const GovernedChip& chip : chips_with_files(settings)) {
    DAYMARK_CHECK(remove_matching(root, Path("chips") / Path(chip.name).filename()));
  }
  for (const std::string_view pattern : own_files)
    DAYMARK_CHECK(remove_matching(root, pattern));
  for (const Path& path : replaced_authorities(directory))
    DAYMARK_CHECK(remove_matching(root, path.filename()));
  for (const std::string_view name : own_logs) {
    DAYMARK_CHECK(remove_matching(root, fmt::format("log/{}.log", name)));
    DAYMARK_CHECK(remove_matching(root, fmt::format("log/{}.log.1", name)));
  }
  for (const char* const party : {key::owner, key::maker, key::regulator, key::authority}) {
    for (const char* const file :
         {"client/context.json", "client/signer.credential", "law/fleet.charter", "rules.json"})
      DAYMARK_CHECK(remove_matching(root, Path("parties") / party / file));
  }
  ::rmdir(directory.part("parties").c_str());
  ::rmdir(directory.part("chips").c_str());
  return remove_matching(root, removed_law(directory).filename());
}

}  // namespace

bool is_being_uninstalled(const Directory& directory) {
  return path_exists(removed_law(directory)) && !path_exists(directory.law());
}

Outcome<std::vector<Loss>> find_losses(const Directory& directory) {
  std::vector<Loss> out;
  if (is_being_uninstalled(directory)) return out;
  DAYMARK_TRY(const Settings settings, settings_to_remove(directory));
  add_gpu_losses(directory, settings, out);
  add_fleet_losses(directory, out);
  add_service_loss(directory, settings, out);
  return out;
}

Outcome<std::vector<std::string>> remove_installation(const Directory& directory) {
  const bool resumes = is_being_uninstalled(directory);
  if (!resumes) DAYMARK_CHECK(settings_to_remove(directory));
  DAYMARK_TRY(const tlog::FolderLock lock, tlog::FolderLock::take(directory.root()));
  if (path_exists(directory.gate() + "/lock")) {
    DAYMARK_CHECK(tlog::FolderLock::take(directory.gate()));
  }
  std::error_code error;
  if (!resumes) std::filesystem::rename(directory.law(), removed_law(directory), error);
  if (error) return refuse(errc::file_not_written, directory.law(), error.message());
  DAYMARK_CHECK(remove_own_files(directory));
  DAYMARK_CHECK(remove_matching(directory.root(), "lock"));
  std::vector<std::string> kept;
  for (const Path& path : matching_paths(directory.part("*")))
    kept.push_back(path.filename().string());
  ::rmdir(directory.root().c_str());
  return kept;
}

}  // namespace daymark::installation
