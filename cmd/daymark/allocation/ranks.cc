// daymark allocation ranks: counts the ranks of this machine's jobs, for NCCL's plugin.
#include "common/commands.h"
#include "common/home.h"

#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/cluster/rank_listener.h"
#include "daymark/net/signals.h"
#include "daymark/node/service_setup.h"

namespace daymark::cli {

namespace {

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

}  // namespace

void define_allocation_ranks(CLI::App& command, Session& session) {
  auto socket = std::make_shared<std::string>("/run/daymark-ranks/socket");
  command
      .add_option("--socket", *socket,
                  "Path of the socket that the plugin connects to. All users may connect")
      ->envname("DAYMARK_RANKS")
      ->capture_default_str();
  command.footer("Example: daymark allocation ranks --socket /run/daymark-ranks/socket");
  session.on_run(command, [socket, &session] { return count_ranks(*socket, session); });
}

}  // namespace daymark::cli
