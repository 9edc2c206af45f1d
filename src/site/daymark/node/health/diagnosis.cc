#include "daymark/node/health/diagnosis.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <set>

#include <fmt/ranges.h>
#include <sys/stat.h>

#include "daymark/agent/words.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/text.h"
#include "daymark/device/errors.h"
#include "daymark/node/health/phrases_internal.h"
#include "daymark/tlog/errors.h"

namespace daymark::health {

namespace {

bool is_for_group_only(const DeviceFile& file) {
  return (file.mode & S_IWGRP) != 0 && (file.mode & S_IWOTH) == 0 && file.group != "root";
}

void check_vendor(const Facts& facts, const DriverFacts& driver, std::vector<Problem>& problems) {
  std::vector<DeviceFile> files = facts.device_files;
  std::erase_if(files, [&](const DeviceFile& file) { return file.vendor != driver.vendor; });
  const bool is_on_bus =
      std::ranges::count(facts.pci_bus, driver.vendor, &device::PciAccelerator::vendor) > 0;
  if (!driver.opened && (is_on_bus || implies_gpus(driver.opened.error()))) {
    const Failure& failure = driver.opened.error();
    problems.push_back({Check::driver, driver.vendor,
                        phrase::library_unusable.format_all(driver.vendor, translate(failure)),
                        driver_fix(failure, files)});
  }
  for (std::size_t i = 0; i < driver.gpus.size(); ++i) {
    if (driver.gpus[i]) continue;
    const Failure& failure = driver.gpus[i].error();
    const Translated name = phrase::vendor_gpu.format_all(driver.vendor, i);
    problems.push_back({Check::driver, in_language(name, Language::english),
                        phrase::gpu_unreadable.format_all(name, translate(failure)),
                        driver_fix(failure, files)});
  }
}

/// Returns null if a library works. Otherwise it prefers the failure of one that is installed.
const Failure* failure_of_all(std::span<const DriverFacts> drivers) {
  const Failure* out = nullptr;
  for (const DriverFacts& driver : drivers) {
    if (driver.opened) return nullptr;
    if (out == nullptr || driver.opened.error().error.code != errc::device_library_missing)
      out = &driver.opened.error();
  }
  return out;
}

void check_drivers(const Facts& facts, std::vector<Problem>& problems) {
  const Failure* const failure = failure_of_all(facts.drivers);
  if (failure != nullptr && failure->error.code == errc::device_released) {
    problems.push_back({Check::driver, {}, translate(*failure), phrase::fix_released});
    return;
  }
  for (const DriverFacts& driver : facts.drivers)
    check_vendor(facts, driver, problems);
  if (problems.empty() && failure != nullptr && facts.has_real_gpus) {
    problems.push_back({Check::driver,
                        {},
                        phrase::driver_broken.format_all(translate(*failure)),
                        driver_fix(*failure, facts.device_files)});
  }
}

void check_missed_gpus(const Facts& facts, std::vector<Problem>& problems) {
  for (const Failure& failure : facts.missed_gpus) {
    problems.push_back({Check::driver, sanitise(failure.subject),
                        phrase::gpu_missed.format_all(translate(failure)),
                        driver_fix(failure, facts.device_files)});
  }
}

void check_unmetered(const Facts& facts, std::vector<Problem>& problems) {
  if (facts.pci_bus.empty() || facts.has_real_gpus || facts.is_released || !facts.settings) return;
  std::set<std::string> kinds;
  for (const device::PciAccelerator& found : facts.pci_bus)
    kinds.insert(found.vendor + " " + found.pci_id);
  const bool is_simulated =
      std::ranges::any_of(facts.settings->chips, &installation::GovernedChip::is_simulated);
  const Phrase text = is_simulated ? phrase::only_simulated : phrase::none_enrolled;
  problems.push_back({Check::gpus,
                      {},
                      text.format_all(sanitise(fmt::to_string(fmt::join(kinds, ", ")))),
                      phrase::fix_detect});
}

}  // namespace

Translated driver_fix(const Failure& failure, std::span<const DeviceFile> files) {
  const Errc code = failure.error.code;
  if (code == errc::device_hanging || code == errc::device_lost) return phrase::fix_hanging;
  if (code == errc::device_unlisted) return phrase::fix_unlisted;
  // The service may be denied a file that this process can open. A library that cannot open one
  // may also report some other error.
  const auto file = std::ranges::find_if(files, [&](const DeviceFile& one) {
    return is_for_group_only(one) && (code == errc::device_denied || !one.is_accessible);
  });
  if (file != files.end() && code != errc::device_library_missing)
    return phrase::fix_group.format_all(file->path, sanitise(file->group));
  return code == errc::device_denied ? phrase::fix_device_access : phrase::fix_driver;
}

std::vector<Problem> diagnose_hardware(const Facts& facts) {
  std::vector<Problem> out;
  check_drivers(facts, out);
  if (out.empty()) check_missed_gpus(facts, out);
  if (out.empty()) check_unmetered(facts, out);
  std::set<std::string> unknown_models;
  for (const catalog::DevicePeak& peak : facts.peaks)
    if (peak.source == catalog::PeakSource::unknown) unknown_models.insert(peak.reported.name);
  for (const std::string& model : unknown_models) {
    out.push_back({Check::gpus, sanitise(model), phrase::peak_unknown.format_all(sanitise(model)),
                   phrase::fix_peak});
  }
  return out;
}

namespace {

using governor::Standing;

Check check_of_code(std::string_view code) {
  namespace known = authority::problem_code;
  if (code == known::gate_opened) return Check::gate;
  if (code == known::log_behind) return Check::log;
  if (code == known::hosts_silent || code == known::usage_unconfirmed) return Check::hosts;
  if (code == known::witness_unreachable || code == known::peer_refuses) return Check::witnesses;
  if (code == known::mirror_unreachable) return Check::mirrors;
  const bool is_licensing = code.starts_with("batch_") || code == known::terms_invalid;
  return is_licensing ? Check::licences : Check::authority;
}

/// An agent renews at least when half of its newest licence is over, so the last quarter means
/// trouble. The governor's `not_before` is the start of the first licence without a gap.
bool is_renewal_overdue(const agent::AgentState& state) {
  const governor::Status& status = state.status.status;
  const governor::HeldLicence& licence = status.current;
  const bool is_exempt = state.absent || status.standing == Standing::released ||
                         !state.denial.empty() || licence.id == 0;
  const Millis left = licence.not_after - status.clock.latest;
  const Millis validity = state.licence_validity.value > 0
                              ? state.licence_validity
                              : std::min(licence.not_after - licence.not_before, days(1));
  return !is_exempt && left.value < validity.value / 4;
}

bool is_about_credential(const Failure& failure) {
  return failure.detail.contains(sentence(errc::authority_credential_unknown));
}

class Diagnosis {
 public:
  explicit Diagnosis(const Facts& facts) : facts_(facts), directory_(facts.directory) {}

  std::vector<Problem> run() {
    check_service();
    check_machine();
    check_keys();
    check_authority();
    check_peers();
    check_gate();
    check_report();
    check_agents();
    check_attestations_and_licences();
    if (facts_.depth == Depth::full) {
      check_clock();
      check_expiries();
      check_watcher();
      for (const GpuFacts& gpu : facts_.gpus)
        check_state(gpu);
    }
    std::ranges::stable_sort(problems_, {}, &Problem::check);
    return std::move(problems_);
  }

 private:
  void add(Check check, const std::string& subject, Translated text, Translated fix) {
    problems_.push_back({check, sanitise(subject), std::move(text), std::move(fix)});
  }

  [[nodiscard]] bool has(Check check) const {
    return std::ranges::find(problems_, check, &Problem::check) != problems_.end();
  }

  [[nodiscard]] Translated restart(std::string_view service) const {
    return phrase::fix_restart.format_all(directory_.log(service));
  }

  /// The names of the GPUs that match, separated by commas.
  template <class Predicate>
  [[nodiscard]] std::string gpus_where(Predicate matches) const {
    std::string out;
    for (const GpuFacts& gpu : facts_.gpus)
      if (matches(gpu)) out += (out.empty() ? "" : ", ") + gpu.chip.name;
    return out;
  }

  void check_service() {
    if (!facts_.settings) return;
    if (!facts_.is_running) {
      add(Check::service, facts_.directory, phrase::not_running.format_all(facts_.directory),
          phrase::fix_start);
      return;
    }
    const std::string silent = gpus_where([](const GpuFacts& gpu) { return !gpu.state; });
    if (!silent.empty())
      add(Check::service, silent, phrase::governor_silent.format_all(silent), restart("host"));
  }

  void check_machine() {
    const std::string& root = facts_.directory;
    if (!facts_.free_bytes) {
      add(Check::disk, root, translate(facts_.free_bytes.error()),
          phrase::fix_read_only.format_all(root));
    } else if (*facts_.free_bytes < free_bytes_min) {
      add(Check::disk, root, phrase::disk_full.format_all(root, *facts_.free_bytes >> 20U),
          phrase::fix_disk.format_all(root));
    }
    if (const auto port = facts_.used_port) {
      const Phrase fix = facts_.is_first_machine() ? phrase::fix_port_or_move : phrase::fix_port;
      add(Check::ports, std::to_string(*port),
          phrase::port_used.format_all(*port, facts_.settings->address), fix.format_all(*port));
    }
    std::ranges::move(diagnose_hardware(facts_), std::back_inserter(problems_));
  }

  [[nodiscard]] static Translated lost_key_fix(const std::filesystem::path& file) {
    if (file.filename() == "chip.key")
      return phrase::fix_gpu_key.format_all(file.parent_path().string());
    const bool is_authoritys = file.filename() == "log.key" || file.filename() == "tls.key";
    return is_authoritys ? phrase::fix_authority_key : phrase::fix_key_lost;
  }

  void check_keys() {
    for (const auto& [file, kind] : facts_.keys) {
      if (kind == KeyFault::Kind::exposed) {
        add(Check::keys, file, phrase::key_exposed.format_all(file),
            phrase::fix_key_mode.format_all(file));
      } else if (kind == KeyFault::Kind::signer_missing) {
        add(Check::keys, file, phrase::signer_key_missing.format_all(file), phrase::fix_signer_key);
      } else {
        const bool is_missing = kind == KeyFault::Kind::missing;
        add(Check::keys, file,
            (is_missing ? phrase::key_missing : phrase::key_damaged).format_all(file),
            lost_key_fix(file));
      }
    }
  }

  void add_credential_problem() {
    if (has(Check::credential)) return;
    if (facts_.is_released && !facts_.is_first_machine()) {
      add(Check::credential, facts_.authority.url, phrase::host_retired, phrase::fix_retired);
      return;
    }
    if (facts_.authority.uses_key && !facts_.settings) {
      add(Check::credential, facts_.authority.url, phrase::key_rejected, phrase::fix_login);
      return;
    }
    Translated fix = phrase::fix_credential_party;
    if (facts_.settings) fix = facts_.settings->joined ? phrase::fix_rejoin : phrase::fix_regrant;
    add(Check::credential, facts_.authority.url, phrase::credential_rejected, std::move(fix));
  }

  void check_authority() {
    const AuthorityFacts& authority = facts_.authority;
    if (authority.rejects_credential) add_credential_problem();
    if (authority.reached) return;
    if (authority.last_log_line.contains(sentence(errc::log_behind))) {
      add(Check::log, authority.url, translate(Failure(errc::log_behind, {})),
          phrase::fix_log_behind);
      return;
    }
    if (facts_.is_first_machine() && !facts_.is_running) return;
    add(Check::authority, authority.url,
        phrase::authority_silent.format_all(translate(authority.reached.error())),
        facts_.is_first_machine() ? restart("authority") : phrase::fix_authority_remote);
  }

  void check_peers() {
    for (const PeerFault& peer : facts_.peers) {
      const std::string name = sanitise(peer.name);
      const Translated text = peer.address.empty()
                                  ? phrase::beacon_without_address.format_all(name)
                                  : phrase::peer_silent.format_all(name, sanitise(peer.address));
      Translated local_fix = phrase::fix_restart.format_all(directory_.logs());
      if (peer.check == Check::beacons) local_fix = phrase::fix_beacon;
      add(peer.check, peer.name, text, peer.is_local ? local_fix : phrase::fix_peer);
    }
  }

  void check_gate() {
    if (facts_.gate.is_abandoned)
      add(Check::gate, facts_.host, phrase::gate_abandoned, phrase::fix_gate_abandoned);
    if (const std::size_t frozen = facts_.gate.frozen_jobs; frozen > 0) {
      add(Check::gate, facts_.host, phrase::jobs_frozen.format_all(frozen),
          phrase::fix_jobs_frozen);
    }
    const std::optional<authority::GateOpening>& opening = facts_.gate_opening;
    if (!opening || opening->until <= facts_.now) return;
    add(Check::gate, facts_.host,
        phrase::gate_opened.format_all(opening->user, to_rfc3339(opening->until), opening->reason),
        phrase::fix_gate_opened);
  }

  void check_report() {
    const bool names_witnesses = has(Check::witnesses);
    const bool names_mirrors = has(Check::mirrors);
    for (const authority::Problem& problem : facts_.authority.report.problems) {
      const Check check = check_of_code(problem.code);
      if (problem.code == authority::problem_code::witness_unreachable && names_witnesses) continue;
      if (check == Check::mirrors && names_mirrors) continue;
      add(check, problem.code, verbatim(problem.message), verbatim(problem.fix));
    }
  }

  /// Whether the failure of an agent's step says more than the problems found so far.
  [[nodiscard]] bool is_news(const agent::Problem& problem, const agent::AgentState& gpu) const {
    if (problem.step == "enrolment") return false;  // It is shown as the reason for "pending".
    if (problem.step == "meter") return !gpu.absent && !has(Check::driver) && !has(Check::disk);
    if (problem.step == "ranging" && has(Check::beacons)) return false;
    return facts_.authority.reached || !problem.failure.subject.starts_with(facts_.authority.url);
  }

  /// Maps a step and an error to the names of the GPUs concerned and to one of their failures.
  using AgentFailures =
      std::map<std::pair<std::string, Errc>, std::pair<std::string, const Failure*>>;

  void collect_failures(const GpuFacts& gpu, AgentFailures& failures) {
    for (const agent::Problem& problem : gpu.state->problems) {
      const bool is_rejected = is_about_credential(problem.failure);
      if (is_rejected) add_credential_problem();
      if (is_rejected || !is_news(problem, *gpu.state)) continue;
      auto& [names, failure] = failures[{problem.step, problem.failure.error.code}];
      if (!names.ends_with(gpu.chip.name)) names += (names.empty() ? "" : ", ") + gpu.chip.name;
      failure = &problem.failure;
    }
  }

  /// GPUs whose agents fail in the same way share one problem.
  void check_agents() {
    AgentFailures failures;
    for (const GpuFacts& gpu : facts_.gpus)
      if (gpu.state) collect_failures(gpu, failures);
    for (const auto& [kind, found] : failures) {
      const auto& [names, failure] = found;
      if (entry_of(kind.second).name.starts_with("device_")) {
        add(Check::driver, names, phrase::gpu_unreadable.format_all(names, translate(*failure)),
            driver_fix(*failure, facts_.device_files));
        continue;
      }
      const bool is_beacon = kind.first == "ranging" && !failure->subject.contains("://");
      add(Check::agent, names,
          phrase::agent_fails.format_all(names, sanitise(kind.first), translate(*failure)),
          is_beacon ? phrase::fix_beacon : restart("host"));
    }
  }

  void check_attestations_and_licences() {
    const std::string forked =
        gpus_where([](const GpuFacts& gpu) { return gpu.state && !gpu.state->consistent; });
    if (!forked.empty() && !has(Check::log)) {
      add(Check::log, forked, phrase::log_inconsistent.format_all(forked),
          phrase::fix_inconsistent);
    }
    const std::string overdue =
        gpus_where([](const GpuFacts& gpu) { return gpu.state && is_renewal_overdue(*gpu.state); });
    if (!overdue.empty())
      add(Check::licences, overdue, phrase::not_renewed.format_all(overdue), phrase::fix_renewal);
  }

  void check_clock() {
    const Millis offset{std::abs(facts_.authority.clock_ahead.value)};
    const Millis behind = facts_.signed_time - facts_.now;
    if (offset > clock_offset_max) {
      add(Check::clock, {}, phrase::clock_differs.format_all(to_words(offset)), phrase::fix_clock);
    } else if (behind > clock_offset_max) {
      add(Check::clock, {}, phrase::clock_behind.format_all(to_words(behind)), phrase::fix_clock);
    }
  }

  /// A joined machine can do nothing about any of these, so it only warns of the last two weeks.
  [[nodiscard]] bool concerns_this_machine(const authority::Expiry& expiry) const {
    using authority::ExpiryKind;
    const bool has_joined = facts_.settings && facts_.settings->joined;
    if (expiry.kind == ExpiryKind::backup) return facts_.is_first_machine();
    if (expiry.kind == ExpiryKind::licences) return !has_joined && !has(Check::licences);
    return !has_joined || expiry.at - facts_.now < days(14);
  }

  void check_expiries() {
    for (const authority::Expiry& expiry : facts_.expiries) {
      if (!expiry.is_due(facts_.now) || !concerns_this_machine(expiry)) continue;
      const bool is_backup = expiry.kind == authority::ExpiryKind::backup;
      add(is_backup ? Check::backup : Check::expiry,
          is_backup ? "" : std::string(name_of(expiry.kind)), expiry.text(facts_.now),
          expiry.fix(facts_.now));
    }
  }

  void check_watcher() {
    for (const std::string& failure : facts_.watcher_failures) {
      add(Check::watcher, {}, phrase::watcher_fails.format_all(sanitise(failure)),
          phrase::fix_watcher);
    }
  }

  /// `daymark status` shows these in its table.
  void check_state(const GpuFacts& gpu) {
    if (!gpu.state) return;
    const std::string& name = gpu.chip.name;
    const governor::Status& status = gpu.state->status.status;
    const auto add_gpu = [&](const Translated& text, const Phrase& fix) {
      add(Check::gpus, name, phrase::about_gpu.format_all(name, text),
          fix.format_all(facts_.host + "/" + name));
    };
    if (status.standing == Standing::released) return;
    if (gpu.state->absent) {
      add_gpu(phrase::gpu_absent, phrase::fix_absent);
    } else if (gpu.is_declined) {
      add_gpu(pending_text(gpu), phrase::fix_declined);
    } else if (status.standing == Standing::unprovisioned) {
      add(Check::gpus, name, phrase::about_gpu.format_all(name, pending_text(gpu)),
          phrase::fix_pending.format_all(replacement_advice(facts_.host)));
    } else if (!gpu.state->denial.empty()) {
      add_gpu(denial_text(*gpu.state), phrase::fix_denied);
    } else if (!agent::may_work(status.standing)) {
      add_gpu(translate(Failure(status.reason, {})), phrase::fix_stopped);
    }
  }

  const Facts& facts_;
  installation::Directory directory_;
  std::vector<Problem> problems_;
};

}  // namespace

std::vector<Problem> diagnose(const Facts& facts) {
  return Diagnosis(facts).run();
}

Translated denial_text(std::string_view reason, UnixMillis appeal_until, UnixMillis now) {
  if (appeal_until.value == 0) return phrase::denied.format_all(sanitise(reason));
  return (now > appeal_until ? phrase::denied_appeal_over : phrase::denied_appeal_until)
      .format_all(sanitise(reason), to_rfc3339(appeal_until));
}

Translated denial_text(const agent::AgentState& state) {
  return denial_text(state.denial, state.appeal_until, state.status.status.clock.earliest);
}

Translated pending_text(const GpuFacts& gpu) {
  return gpu.pending_reason.value_or(phrase::needs_approval);
}

Translated replacement_advice(std::string_view host) {
  return phrase::replacement_advice.format_all(sanitise(host));
}

}  // namespace daymark::health
