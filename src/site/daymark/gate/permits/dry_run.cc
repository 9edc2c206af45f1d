#include "daymark/gate/permits/dry_run.h"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <sstream>

#include <fmt/format.h>
#include <fnmatch.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/gate/permits/job_inspection.h"

namespace daymark::permits {

namespace {

bool is_within(const std::string& directory, const std::string& parent) {
  return (directory + "/").starts_with(parent + "/");
}

std::string text_field(const JsonNode& object, std::string_view name) {
  const std::optional<JsonNode> field = object.find(name);
  return field ? field->text().value_or("") : "";
}

bool fits_pattern(const std::string& pattern, const std::string& name) {
  return ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
}

/// The name by which the settings refer to the attempt's service or pod.
std::string settings_name_of(const LoggedAttempt& attempt) {
  return attempt.pod.empty() ? attempt.cgroup.substr(attempt.cgroup.rfind('/') + 1) : attempt.pod;
}

std::vector<std::string> with_service_rules(std::vector<std::string> patterns,
                                            const PermitSettings& settings) {
  std::ranges::transform(settings.services, std::back_inserter(patterns), &ServiceRule::pattern);
  return patterns;
}

class Predictor {
 public:
  Predictor(const EnforcingOptions& options, const GpuUsers& users)
      : options_(options), users_(users) {}

  void add_job(const FoundJob& job, const GpuRequest& request, GpuAllocator& allocator) {
    Prediction& out = by_workload_[job.name];
    out.workload = job.name;
    out.pod = pod_of_job(job.name, options_.places.pods);
    if (job.is_keeper || request.is_keeper) out.verdict = Verdict::allowed;
    if (job.is_keeper) out.workload = job.name.substr(job.name.find(':') + 1);
    if (request.chips == 0) return;
    const Outcome<std::vector<std::string>> gpus =
        allocator.predict(request, open_gpus(users_.files, out.holders));
    out.gpus = gpus.value_or(request.gpus);
    if (gpus)
      out.other_gpus = open_files(excluded_files(users_.files, request, *gpus), out.holders);
    out.verdict = gpus ? Verdict::permitted : Verdict::frozen;
    if (!gpus) out.reason = gpus.error();
  }

  /// The entry for the processes in a cgroup, which need not exist any more.
  Prediction& entry_at(const std::string& cgroup) {
    const std::string directory = options_.root + cgroup;
    for (const FoundJob& job : users_.jobs) {
      for (const JobCgroup& group : job.groups)
        if (is_within(directory, group.folder)) return by_workload_[job.name];
    }
    Prediction& out = by_workload_[cgroup];
    out.workload = cgroup;
    const bool is_guarded = std::ranges::any_of(
        options_.slices, [&](const std::string& slice) { return is_within(directory, slice); });
    if (!is_guarded) out.verdict = Verdict::unguarded;
    return out;
  }

  /// Whether the settings now make the service or pod always allowed, or make it a job.
  [[nodiscard]] bool is_configured(const LoggedAttempt& attempt) const {
    const PermitSettings& settings = options_.settings;
    const std::string name = settings_name_of(attempt);
    return std::ranges::any_of(with_service_rules(system_service_patterns(settings), settings),
                               [&](const std::string& one) { return fits_pattern(one, name); });
  }

  std::vector<Prediction> finish() && {
    std::vector<Prediction> out;
    for (auto& [name, one] : by_workload_) {
      const bool uses_gpus =
          !one.gpus.empty() || one.reason || !one.holders.empty() || !one.logged.empty();
      if (uses_gpus) out.push_back(std::move(one));
    }
    std::ranges::stable_sort(out, {}, &Prediction::verdict);
    return out;
  }

 private:
  const EnforcingOptions& options_;
  const GpuUsers& users_;
  std::map<std::string, Prediction> by_workload_;
};

/// A mistyped name in the settings has no other effect.
std::vector<std::string> unmatched_patterns(const EnforcingOptions& options,
                                            const GpuUsers& users) {
  std::vector<std::string> names;
  for (const FoundJob& job : users.jobs) {
    names.push_back(job.name.substr(job.name.find(':') + 1));
    names.push_back(pod_of_job(job.name, options.places.pods));
  }
  std::ranges::transform(users.attempts, std::back_inserter(names), settings_name_of);
  std::vector<std::string> out = with_service_rules(options.settings.always, options.settings);
  std::erase_if(out, [&](const std::string& pattern) {
    return std::ranges::any_of(names, std::bind_front(fits_pattern, pattern));
  });
  return out;
}

std::vector<LoggedAttempt> recent_attempts(const installation::Directory& directory,
                                           UnixMillis now) {
  constexpr std::size_t log_max = std::size_t{32} << 20U;
  const std::string file = directory.log("gate");
  return attempts_in_log(
      read_text(file + ".1", log_max).value_or("") + "\n" + read_text(file, log_max).value_or(""),
      now - days(7));
}

}  // namespace

std::string_view name_of(Verdict verdict) {
  constexpr std::array<std::string_view, 5> names{"frozen", "refused", "unguarded", "permitted",
                                                  "allowed"};
  return names.at(static_cast<std::size_t>(verdict));
}

std::vector<LoggedAttempt> attempts_in_log(std::string_view lines, UnixMillis from) {
  std::vector<LoggedAttempt> out;
  std::istringstream input{std::string(lines)};
  for (std::string line; std::getline(input, line);) {
    if (!line.contains(R"("event":"attempt")")) continue;
    const Outcome<JsonDocument> document = JsonDocument::parse(line, {"gate.log"});
    if (!document) continue;
    const JsonNode entry = document->root();
    LoggedAttempt attempt{text_field(entry, "cgroup"), text_field(entry, "program"),
                          text_field(entry, "pod")};
    const bool is_recent = from_rfc3339(text_field(entry, "time")).value_or(UnixMillis{}) >= from;
    if (is_recent && !attempt.cgroup.empty()) out.push_back(std::move(attempt));
  }
  return out;
}

std::vector<Prediction> predict(const EnforcingOptions& options, const GpuUsers& users,
                                GpuRequestFinder& requests, GpuAllocator& allocator) {
  Predictor predictor(options, users);
  for (const kernel::Holder& holder : users.holders)
    predictor.entry_at(holder.group).holders.push_back(holder);
  for (const FoundJob& job : users.jobs)
    predictor.add_job(job, job.is_keeper ? GpuRequest{} : requests.of(job), allocator);
  for (const LoggedAttempt& attempt : users.attempts) {
    if (predictor.is_configured(attempt)) continue;
    Prediction& entry = predictor.entry_at(attempt.cgroup);
    if (entry.pod.empty()) entry.pod = attempt.pod;
    if (entry.verdict == Verdict::refused) entry.logged.insert(attempt.program);
  }
  return std::move(predictor).finish();
}

Outcome<DryRun> dry_run(const EnforcingOptions& options, std::vector<GovernorConnection> governors,
                        Clock& clock) {
  DAYMARK_TRY(JobPrograms programs, JobPrograms::open(options.settings.programs));
  const RequestRules rules = request_rules(options, clock);
  GpuRequestFinder requests(options.places, rules, std::move(programs));
  for (const GovernorConnection& gpu : governors)
    DAYMARK_CHECK(governor::Client(gpu.transport).status());
  GpuAllocator allocator(std::move(governors));
  JobCgroupScanner scanner(options.root, options.slices, options.settings);
  scanner.use_notes(options.places.notes);
  const kernel::Holders holders = holders_of(options.guarded);
  const GpuUsers users{
      scanner.look(), holders.list, recent_attempts(options.folder, clock.now()),
      gpu_files(oci::find_accelerator_files(options.guarded), options.gpus, allocator)};
  DryRun out{predict(options, users, requests, allocator), {}};
  if (holders.unseen != 0) {
    out.warnings.push_back(fmt::format(
        "{} processes could not be inspected. Run as root to include them", holders.unseen));
  }
  for (const std::string& pattern : unmatched_patterns(options, users))
    out.warnings.push_back(fmt::format(R"("{}" in the settings matches nothing now)", pattern));
  if (!rules.kubelet->health()) out.warnings.push_back(describe(rules.kubelet->health().error()));
  if (!steps_beside_slurmd(users.jobs).empty()) out.warnings.emplace_back(unconfined_slurm_warning);
  for (const FoundJob& job : users.jobs) {
    const std::string problem = job.is_keeper ? "" : requests.of(job).problem;
    if (!problem.empty()) out.warnings.push_back(job.name + ": " + problem);
  }
  return out;
}

}  // namespace daymark::permits
