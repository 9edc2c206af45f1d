#include "daymark/usage/reconcile/accounting_fleet.h"

#include <algorithm>
#include <set>

#include "daymark/base/text.h"
#include "daymark/usage/reconcile/accounting_phrases_internal.h"

namespace daymark::usage {

namespace {

using NameSet = std::set<std::string, std::less<>>;

struct FleetHosts {
  NameSet all;
  NameSet complete;  ///< The proofs have all records of all their GPUs in service.
  NameSet partial;   ///< The proofs have only some of them.
};

FleetHosts hosts_by_coverage(const FleetUsage& fleet) {
  FleetHosts out;
  NameSet with_gaps;
  for (const FleetGpu& gpu : fleet.gpus()) {
    const GpuUsage* const usage = fleet.usage_of(gpu.id);
    if (usage == nullptr && gpu.is_retired) continue;
    out.all.insert(gpu.host);
    if (usage != nullptr) out.complete.insert(gpu.host);
    if (usage == nullptr || !usage->statement.chips.front().is_complete) with_gaps.insert(gpu.host);
  }
  for (const std::string& host : with_gaps)
    if (out.complete.erase(host) > 0) out.partial.insert(host);
  return out;
}

/// The Slurm jobs in the proofs of some hosts.
struct FleetJobs {
  Statement statement;                     ///< By job alone.
  std::map<std::string, NameSet> by_host;  ///< Slurm's job IDs.
};

Result<FleetJobs> slurm_jobs_on(const NameSet& hosts, const FleetUsage& fleet) {
  DAYMARK_TRY(const Statement all,
              fleet.statement({.by_month = false, .by_job = true, .month = {}, .by_host = true}));
  FleetJobs out;
  out.statement.options = {false, false, true, all.options.month};
  std::map<std::string, StatementLine> sums;
  for (const StatementLine& line : all.lines) {
    const std::string id(slurm_job_of(line.job));
    if (id.empty() || !hosts.contains(line.host)) continue;
    out.by_host[line.host].insert(id);
    StatementLine& sum = sums[id];
    sum.job = "slurm:" + id;
    DAYMARK_TRY(sum.use, ledger::add(sum.use, line.use));
  }
  for (auto& [id, sum] : sums)
    out.statement.lines.push_back(std::move(sum));
  return out;
}

std::string slurm_name_of(const std::string& host, const FleetAccountingOptions& options) {
  const auto found = options.node_of_host.find(host);
  return found == options.node_of_host.end() ? host : found->second;
}

SacctOptions fleet_sacct_options(const NameSet& hosts, const FleetJobs& jobs,
                                 const FleetAccountingOptions& options) {
  NameSet recorded;
  for (const auto& [host, ids] : jobs.by_host)
    recorded.insert(ids.begin(), ids.end());
  SacctOptions out{.encoding = options.encoding,
                   .recorded_jobs = std::move(recorded),
                   .devices_per_gpu = options.devices_per_gpu,
                   .month = month_named(jobs.statement.options.month)};
  for (const std::string& host : hosts)
    out.nodes.push_back(slurm_name_of(host, options));
  return out;
}

void add_coverage_notes(const FleetUsage& fleet, const FleetHosts& hosts, InputSummary& input) {
  namespace phrase = accounting_phrase;
  input.add_note(
      {"hosts", phrase::hosts_compared.format_all(hosts.complete.size(), hosts.all.size())});
  for (const std::string& host : hosts.partial)
    input.add_note({"host_partial", phrase::host_partial.format_all(host), true});
  for (const ProofFile& proof : fleet.proofs()) {
    if (proof.others.empty()) continue;
    input.add_note({"proof_foreign", phrase::proof_foreign.format_all(sanitise(proof.name)), true});
  }
}

/// Warns of each host that recorded jobs but is in no NodeList, and returns the IDs of those jobs.
NameSet jobs_of_unnamed_hosts(const FleetJobs& jobs, const FleetAccountingOptions& options,
                              Accounting& accounting) {
  NameSet out;
  for (const auto& [host, ids] : jobs.by_host) {
    if (accounting.named_nodes.contains(slurm_name_of(host, options))) continue;
    out.insert(ids.begin(), ids.end());
    accounting.input.add_note(
        {"node_not_named", accounting_phrase::host_not_named.format_all(host), true});
  }
  return out;
}

/// A mismatch is no difference if the two sides may cover different nodes or periods.
void excuse_unmatched_jobs(const NameSet& unnamed, Accounting& accounting,
                           Comparisons& comparisons) {
  for (Comparison& one : comparisons) {
    const auto job = accounting.jobs.find(slurm_job_of(one.subject));
    if (!one.differs() || job == accounting.jobs.end()) continue;
    if (unnamed.contains(job->first)) {
      one.is_conclusive = false;
      one.cause = "no line of the accounting names a host that recorded the job";
    } else if (job->second.exceeds_month) {
      one.is_conclusive = false;
      one.cause = "the accounting includes the job's time in another month";
      accounting.input.add_note({"not_truncated", accounting_phrase::not_truncated, true});
    }
  }
}

}  // namespace

Outcome<Reconciliation> reconcile_fleet(const FleetUsage& fleet, const std::string& path,
                                        const FleetAccountingOptions& options) {
  for (const ProofFile& proof : fleet.proofs())
    if (proof.refusal) return refuse(proof.refusal->code, proof.name);
  const FleetHosts hosts = hosts_by_coverage(fleet);
  DAYMARK_TRY(const FleetJobs jobs, about(slurm_jobs_on(hosts.complete, fleet), path));
  DAYMARK_TRY(Accounting accounting,
              read_sacct(path, fleet_sacct_options(hosts.complete, jobs, options)));
  // sacct -T does not truncate a job's energy, and the proofs lack the other month's part of it.
  for (auto& [id, job] : accounting.jobs)
    if (job.reaches_month_limit) job.joules.reset();
  Comparisons comparisons = compare_jobs(jobs.statement, accounting);
  add_coverage_notes(fleet, hosts, accounting.input);
  const NameSet unnamed = jobs_of_unnamed_hosts(jobs, options, accounting);
  excuse_unmatched_jobs(unnamed, accounting, comparisons);
  if (jobs.by_host.empty()) {
    accounting.input.add_note({"no_jobs", accounting_phrase::no_fleet_jobs, true});
  }
  return Reconciliation{std::move(comparisons), std::move(accounting.input), std::nullopt};
}

}  // namespace daymark::usage
