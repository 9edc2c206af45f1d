// daymark pod ranks: counts the ranks of this machine's jobs, for NCCL's plugin.
#include "pod/chips.h"
#include "pod/setting.h"
#include "pod/site.h"
#include "pod/subcommands.h"
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/rank_checker.h"
#include "daymark/gate/cluster/rank_listener.h"
#include "daymark/net/signals.h"
#include "daymark/node/job_names.h"

namespace daymark::cli {

namespace {

/// Returns the same job name that the device gate uses.
std::string job_of(int process) {
  const Outcome<std::string> groups =
      read_text("/proc/" + std::to_string(process) + "/cgroup", 65'536);
  return groups ? node::job_of_process_groups(*groups) : "";
}

Outcome<Exit> count_ranks(const std::string& socket, const Session& session) {
  DAYMARK_TRY(const auto pods, gate_pods());
  DAYMARK_TRY(const HostChips chips, HostChips::open());
  if (!pods && chips.list().empty()) return refuse(errc::pod_nowhere, machine_name());
  const std::unique_ptr<Clock> clock = session.clock();
  cluster::RankChecker judge(machine_name() + "#nccl", pods ? &*pods : nullptr, chips.list(),
                             *clock, home_outage(*clock));
  cluster::RankListenerOptions options{.path = socket};
  // If this process runs in a container itself, that container does not identify a job.
  options.job_of = [around = job_of(::getpid())](int process) {
    const std::string job = job_of(process);
    return job == around ? std::string() : job;
  };
  DAYMARK_TRY(cluster::RankListener door,
              cluster::RankListener::listen(
                  std::move(options), [&](const std::string& job, const cluster::HostRanks& ranks) {
                    return judge.take(job, ranks);
                  }));
  const net::StopSignals signals([&] { door.stop(); });
  session.print({{"socket", socket}}, "listening for rank counts at " + socket);
  (void)std::fflush(stdout);
  door.run();
  return Exit::success;
}

}  // namespace

void add_pod_ranks(CLI::App& family, Session& session) {
  auto socket = std::make_shared<std::string>("/run/daymark-ranks/socket");
  CLI::App* command = family.add_subcommand(
      "ranks", "Count the ranks that the NCCL plugin reports for this machine's jobs");
  command
      ->add_option("--socket", *socket,
                   "Path of the socket that the plugin connects to. All users may connect")
      ->envname("DAYMARK_RANKS")
      ->capture_default_str();
  command->footer("Example: daymark pod ranks --socket /run/daymark-ranks/socket");
  session.on_run(*command, [socket, &session] { return count_ranks(*socket, session); });
}

}  // namespace daymark::cli
