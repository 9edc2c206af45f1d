// daymark allocation: manages allocations, which count each job's GPUs against the cluster limit.
#include <algorithm>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/text_table.h"
#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/cluster/quota_settings.h"
#include "daymark/gate/cluster/rank_listener.h"
#include "daymark/gate/levels.h"
#include "daymark/net/signals.h"
#include "daymark/node/service_setup.h"

namespace daymark::cli {

namespace {

struct AllocationOptions {
  cluster::AllocationRequest request;
  std::optional<std::uint32_t> here;
  std::string life = "24h";
};

nlohmann::ordered_json allocation_json(const std::string& job,
                                       const cluster::Allocation& allocation) {
  return {{"verdict", "open"},
          {"job", job},
          {"pod", to_hex(allocation.job.view())},
          {"chips", allocation.chips},
          {"together", allocation.sum},
          {"until", to_rfc3339(allocation.until)},
          {"level", "L1"}};
}

Outcome<Exit> print_allocation_refusal(const Failure& why, const Session& session) {
  if (!cluster::is_allocation_refusal(why.error.code)) return std::unexpected(why);
  session.print({{"verdict", "refused"},
                 {"reason", error_json(why.error.code, session.language())},
                 {"detail", why.detail},
                 {"level", "L1"}},
                fmt::format("refused: {} {}", describe(why, session.language()),
                            gate::level_note(gate::GateKind::pod)));
  return Exit::negative;
}

Outcome<void> check_job(const std::string& job) {
  if (cluster::is_job_name(job)) return {};
  return refuse(errc::usage_wrong, "--job",
                "A job name must be 1 to 200 bytes long and contain no control characters, for "
                "example slurm:12.");
}

Exit print_without_allocation(const cluster::AllocationRequest& request, const Session& session) {
  session.print(
      {{"verdict", "permitted"}, {"job", request.job}, {"chips", request.chips}, {"level", "L1"}},
      fmt::format(
          "{} may start without an allocation, because the cluster quota service is not "
          "responding. For the length of the notice period, this host checks only its own GPUs.",
          request.job));
  return Exit::success;
}

Outcome<Exit> open_allocation(AllocationOptions options, const Session& session) {
  DAYMARK_CHECK(check_job(options.request.job));
  DAYMARK_TRY(options.request.life, duration_argument("--for", options.life));
  const auto result =
      cluster::request_allocation(home_folder(), options.request, options.here, session.clock());
  if (!result) return print_allocation_refusal(result.error(), session);
  const std::optional<cluster::SignedAllocation>& opened = *result;
  if (!opened) return print_without_allocation(options.request, session);
  const cluster::Allocation& allocation = opened->place;
  auto json = allocation_json(options.request.job, allocation);
  json["signed_by"] = opened->signers;
  session.print(json, fmt::format("{} has an allocation of {} GPUs until {}; {} GPUs are now in "
                                  "use in total, and {} on this machine signed for the allocation",
                                  options.request.job, allocation.chips,
                                  to_rfc3339(allocation.until), allocation.sum, opened->signers));
  return Exit::success;
}

Outcome<Exit> renew_allocation(const std::string& job, const std::string& life,
                               const Session& session) {
  DAYMARK_TRY(const Millis span, duration_argument("--for", life));
  DAYMARK_TRY(const cluster::QuotaClient service,
              cluster::configured_or_local_client(home_folder()));
  DAYMARK_TRY(const cluster::Allocation allocation, service.renew(job, span));
  session.print(allocation_json(job, allocation),
                fmt::format("{} keeps its allocation until {}", job, to_rfc3339(allocation.until)));
  return Exit::success;
}

Outcome<Exit> close_allocation(const std::string& job, const Session& session) {
  DAYMARK_TRY(const cluster::QuotaClient service,
              cluster::configured_or_local_client(home_folder()));
  const Outcome<void> closed = service.close(job);
  // Every host of a job may close it, even after another host with the same credential has.
  const bool is_closed = closed || closed.error().error.code == errc::pod_unknown;
  if (!is_closed) return std::unexpected(closed.error());
  session.print({{"verdict", "closed"}, {"job", job}},
                job + " no longer has an allocation on this host");
  return Exit::success;
}

nlohmann::ordered_json summary_json(const cluster::AllocationSummary& allocation) {
  return {{"job", allocation.job},
          {"pod", to_hex(allocation.id.view())},
          {"chips", allocation.chips},
          {"signed_by", allocation.signers},
          {"opened", to_rfc3339(allocation.opened)},
          {"until", to_rfc3339(allocation.until)},
          {"opened_by", allocation.counted ? "its ranks" : "request"}};
}

Outcome<Exit> list_allocations(const std::string& only, const Session& session) {
  DAYMARK_TRY(const cluster::QuotaClient service,
              cluster::configured_or_local_client(home_folder()));
  DAYMARK_TRY(std::vector<cluster::AllocationSummary> list, service.list());
  if (!only.empty()) {
    std::erase_if(
        list, [&](const cluster::AllocationSummary& allocation) { return allocation.job != only; });
    if (list.empty()) return refuse(errc::pod_unknown, only);
  }
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  TextTable table({{Align::right, 8}, {}, {}});
  std::uint64_t sum = 0;
  for (const cluster::AllocationSummary& allocation : list) {
    items.push_back(summary_json(allocation));
    sum += allocation.chips;
    table.add_row({std::to_string(allocation.chips), allocation.job,
                   "until " + to_rfc3339(allocation.until) +
                       (allocation.counted ? ", counted from its ranks" : "")});
  }
  if (!only.empty()) {
    session.print(items.front(), table.str());
    return Exit::success;
  }
  table.add_row({std::to_string(sum), "GPUs in use"});
  session.print({{"chips", sum}, {"pods", std::move(items)}}, table.str());
  return Exit::success;
}

Outcome<Exit> count_ranks(const std::string& socket, const Session& session) {
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(const auto counter, cluster::JobCounter::open(home_folder(), "nccl", *clock));
  if (!counter->has_quota_service() && !counter->has_gpus()) {
    return refuse(errc::pod_nowhere, node::host_name());
  }
  cluster::RankListenerOptions options{.path = socket};
  options.job_of = [](int pid) { return cluster::job_of_peer(pid); };
  DAYMARK_TRY(cluster::RankListener listener,
              cluster::RankListener::listen(
                  std::move(options), std::bind_front(&cluster::JobCounter::count, counter.get())));
  const net::StopSignals signals([&] { listener.stop(); });
  session.print({{"socket", socket}}, "listening for rank counts at " + socket);
  (void)std::fflush(stdout);
  listener.run();
  return Exit::success;
}

Outcome<Exit> use_quota_service(cluster::QuotaSettings settings, const Session& session) {
  if (settings.address == "none") {
    DAYMARK_CHECK(cluster::clear_quota_settings(home_folder()));
    session.print({{"register", nullptr}},
                  "the gates on this machine now use no cluster quota service");
    return Exit::success;
  }
  DAYMARK_TRY(settings, cluster::select_quota_service(home_folder(), settings));
  session.print(
      {{"register", settings.address}},
      "the gates on this machine now use the cluster quota service at " + settings.address);
  return Exit::success;
}

void add_job_option(CLI::App& command, std::string& job) {
  add_required(command, "--job", job, "Job name that was given to `daymark allocation open`");
}

}  // namespace

void define_allocation_open(CLI::App& command, Session& session) {
  auto options = std::make_shared<AllocationOptions>();
  add_required(command, "--job", options->request.job,
               "The scheduler's name for the job, for example slurm:12");
  add_required(command, "--job-size", options->request.chips,
               "Number of GPUs that the job uses across all hosts")
      ->check(CLI::Range(1U, cluster::chips_max));
  command.add_option("--gpus", options->here,
                     "Number of the job's GPUs on this machine, which sign the request (default: "
                     "all of them, up to --job-size)");
  add_with_default(command, "--for", options->life,
                   "How long the allocation lasts unless it is renewed");
  command.footer(
      "Example: daymark allocation open --job slurm:12 --job-size 16 --gpus 8\nEvery host of a job "
      "can run the same command, and they share one allocation.\n"
      "Exits with status 0 if the job may start, or 1 if it was refused.");
  session.on_run(command, [options, &session] { return open_allocation(*options, session); });
}

void define_allocation_renew(CLI::App& command, Session& session) {
  auto job = std::make_shared<std::string>();
  auto life = std::make_shared<std::string>("24h");
  add_job_option(command, *job);
  add_with_default(command, "--for", *life, "New duration of the allocation, counted from now");
  command.footer("Example: daymark allocation renew --job slurm:12 --for 2d");
  session.on_run(command, [job, life, &session] { return renew_allocation(*job, *life, session); });
}

void define_allocation_close(CLI::App& command, Session& session) {
  auto job = std::make_shared<std::string>();
  add_job_option(command, *job);
  command.footer("Example: daymark allocation close --job slurm:12");
  session.on_run(command, [job, &session] { return close_allocation(*job, session); });
}

void define_allocation_list(CLI::App& command, Session& session) {
  command.footer("Example: daymark allocation list");
  session.on_run(command, [&session] { return list_allocations("", session); });
}

void define_allocation_show(CLI::App& command, Session& session) {
  auto job = std::make_shared<std::string>();
  add_job_option(command, *job);
  command.footer("Example: daymark allocation show --job slurm:12");
  session.on_run(command, [job, &session] { return list_allocations(*job, session); });
}

void define_allocation_ranks(CLI::App& command, Session& session) {
  auto socket = std::make_shared<std::string>("/run/daymark-ranks/socket");
  add_with_default(command, "--socket", *socket,
                   "Path of the socket that the plugin connects to. All users may connect")
      ->envname("DAYMARK_RANKS");
  command.footer("Example: daymark allocation ranks --socket /run/daymark-ranks/socket");
  session.on_run(command, [socket, &session] { return count_ranks(*socket, session); });
}

void define_allocation_use(CLI::App& command, Session& session) {
  auto settings = std::make_shared<cluster::QuotaSettings>();
  add_required(command, "register", settings->address,
               "Socket path or URL of the quota service, or 'none'");
  command.add_option("--credential", settings->credential_file,
                     "Credential file that the quota service created for hosts (mode 0600)");
  add_trust_options(command, settings->trust, false);
  command.add_flag("--insecure-cleartext", settings->insecure_cleartext,
                   "Allow sending the credential to another machine without TLS");
  command.footer("Example: daymark allocation use https://head:7443 --credential node7.credential");
  session.on_run(command, [settings, &session] { return use_quota_service(*settings, session); });
}

}  // namespace daymark::cli
