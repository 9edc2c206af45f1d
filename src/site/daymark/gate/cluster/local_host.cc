#include "daymark/gate/cluster/local_host.h"

#include <algorithm>
#include <array>

#include <unistd.h>

#include "daymark/agent/last_state.h"
#include "daymark/agent/transport.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/quota_check.h"
#include "daymark/gate/cluster/quota_settings.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/job_names.h"
#include "daymark/node/opening_report.h"
#include "daymark/node/service_setup.h"
#include "daymark/os/proc_fs.h"

namespace daymark::cluster {

namespace {

/// This machine's governors, and the quota service if one is configured.
struct SiteCheck {
  static Outcome<SiteCheck> open(const std::string& home, std::shared_ptr<Clock> clock) {
    DAYMARK_TRY(std::optional<QuotaSettings> settings, read_quota_settings(home));
    Outcome<std::vector<gate::LocalGovernor>> governors = local_governors(home);
    const bool is_head_node =
        settings && !governors && governors.error().error.code == errc::usage_wrong;
    if (is_head_node) governors.emplace();
    if (!governors) return std::unexpected(governors.error());
    return SiteCheck{home, *std::move(governors), std::move(settings), std::move(clock)};
  }

  /// The job's size is in cards.
  [[nodiscard]] Outcome<void> check(const gate::JobRequest& request) const {
    if (!settings) return gate::ask_chips(request, governors);
    DAYMARK_TRY(const QuotaClient client, quota_client_for(*settings));
    const OutageTracker outage = shared_outage_tracker(home, *clock);
    return check_against_quota(request, governors, client, &outage);
  }

  std::string home;
  std::vector<gate::LocalGovernor> governors;
  std::optional<QuotaSettings> settings;
  std::shared_ptr<Clock> clock;
};

/// An extra entry belongs to the card of the entry that meters it.
unsigned devices_of_card(const installation::Settings& settings, const std::string& entry) {
  const auto find = [&](const std::string& name) {
    return std::ranges::find(settings.chips, name, &installation::GovernedChip::name);
  };
  auto card = find(entry);
  if (card != settings.chips.end() && !card->part_of.empty()) card = find(card->part_of);
  return card == settings.chips.end() ? 1 : card->devices;
}

}  // namespace

Outcome<std::vector<gate::LocalGovernor>> local_governors(const std::string& home) {
  const installation::Directory directory(home);
  DAYMARK_TRY(const auto context, installation::read_context(directory));
  if (!context) {
    return refuse(errc::usage_wrong, "gate",
                  "Run `daymark up` first. There is no installation in " + home);
  }
  std::vector<gate::LocalGovernor> out;
  const auto settings = installation::read_settings(directory).value_or(installation::Settings{});
  for (const installation::ContextChip& chip : context->chips) {
    out.insert(out.end(), installation::devices_of_entry(settings, *context, chip.name),
               {chip.name, chip.governor, directory.state(chip.name),
                devices_of_card(settings, chip.name)});
  }
  return out;
}

Outcome<gate::JobCheck> local_job_check(const std::string& home, std::shared_ptr<Clock> clock) {
  DAYMARK_TRY(SiteCheck site, SiteCheck::open(home, std::move(clock)));
  return [site = std::move(site)](const gate::JobRequest& request) -> Outcome<void> {
    const installation::Directory directory(site.home);
    const bool starts_here = request.chips_here > 0;
    if (starts_here && node::opening_left(directory, site.clock->now()) > Millis{0}) return {};
    return site.check(gate::with_size_in_cards(request, site.governors));
  };
}

Outcome<LocalGpus> LocalGpus::open(const std::string& home) {
  const installation::Directory directory(home);
  DAYMARK_TRY(const auto context, installation::read_context(directory));
  LocalGpus out;
  if (!context) return out;
  for (const installation::ContextChip& chip : context->chips) {
    if (agent::was_absent(directory.state(chip.name))) continue;
    out.clients_.push_back(
        std::make_unique<governor::Client>(agent::socket_transport(chip.governor)));
    out.list_.push_back(out.clients_.back().get());
  }
  return out;
}

Outcome<std::optional<SignedAllocation>> request_allocation(const std::string& home,
                                                            const AllocationRequest& request,
                                                            std::optional<std::uint32_t> here,
                                                            const std::shared_ptr<Clock>& clock) {
  DAYMARK_TRY(const QuotaClient client, configured_or_local_client(home));
  DAYMARK_TRY(const LocalGpus gpus, LocalGpus::open(home));
  const auto present = static_cast<std::uint32_t>(gpus.list().size());
  const std::uint32_t signers = here.value_or(std::min(present, request.chips));
  const Outcome<SignedAllocation> opened = open_with_chips(client, request, signers, gpus.list());
  if (opened) {
    shared_outage_tracker(home, *clock).end();
    return *opened;
  }
  if (opened.error().error.code != errc::pod_silent) return std::unexpected(opened.error());
  DAYMARK_TRY(const std::optional<QuotaSettings> configured, read_quota_settings(home));
  if (!configured) return std::unexpected(opened.error());
  DAYMARK_TRY(const SiteCheck site, SiteCheck::open(home, clock));
  DAYMARK_CHECK(site.check(
      {.job = request.job, .chips = request.chips, .chips_here = signers, .may_share = true}));
  return std::nullopt;
}

bool is_allocation_refusal(Errc code) {
  constexpr std::array refusals{errc::pod_sum, errc::pod_other_size, errc::pod_full,
                                errc::pod_quota};
  return entry_of(code).name.starts_with("gov_") ||
         std::ranges::find(refusals, code) != refusals.end();
}

JobCounter::JobCounter(const std::string& home, const std::string& source,
                       std::optional<QuotaClient> service, LocalGpus gpus, Clock& clock)
    : service_(std::move(service)),
      gpus_(std::move(gpus)),
      checker_(node::host_name() + "#" + source, service_ ? &*service_ : nullptr, gpus_.list(),
               clock, shared_outage_tracker(home, clock)) {}

Outcome<std::unique_ptr<JobCounter>> JobCounter::open(const std::string& home,
                                                      const std::string& source, Clock& clock) {
  DAYMARK_TRY(std::optional<QuotaClient> service, configured_client(home));
  DAYMARK_TRY(LocalGpus gpus, LocalGpus::open(home));
  return std::unique_ptr<JobCounter>(
      new JobCounter(home, source, std::move(service), std::move(gpus), clock));
}

std::string job_of_peer(int pid, const std::string& proc) {
  const auto job_of = [&](int process) {
    return node::job_of_process_groups(os::ProcFs(proc).read(process, "cgroup").value_or(""));
  };
  const std::string job = job_of(pid);
  return job == job_of(::getpid()) ? std::string() : job;
}

}  // namespace daymark::cluster
