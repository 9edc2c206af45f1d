// Where the processes of a host say how many ranks they join: NCCL's plugin (plugins/nccl) knocks
// here before a communicator forms.
//
//   process -> "1 RANKS HERE JOB"   ranks of its largest communicator, and how many it is itself
//   answer  <- "ok" / "no REASON"
//
// One message each (SOCK_SEQPACKET). A process counts for as long as its connection stands, so that
// one which is killed is forgotten. Everybody on the host may connect.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/gate/cluster/job_ranks.h"

namespace daymark::cluster {

/// Takes over how many ranks a job has on this host. Where it refuses more, what was before counts.
using RankHandler = std::function<Outcome<void>(const std::string& job, const HostRanks& ranks)>;

struct RankListenerOptions {
  std::string path;            ///< of the socket, at most 107 bytes
  Millis repeat = minutes(1);  ///< how often each job is told again, for who forgets old counts
  Millis settle = seconds(5);  ///< processes that ended are told together
  std::size_t processes_max = 4096;
  /// The job of a process, as the host knows it; empty: what the process says counts.
  std::function<std::string(int process)> job_of = {};
};

/// Serves on the thread of run(); `take` is called there alone.
class RankListener {
 public:
  /// Replaces a socket that nobody listens at any more. Errors: errc::net_path_too_long,
  /// errc::net_address_in_use, errc::net_not_listening.
  [[nodiscard]] static Outcome<RankListener> listen(RankListenerOptions options, RankHandler take);

  RankListener(RankListener&&) noexcept;
  RankListener& operator=(RankListener&&) noexcept;
  RankListener(const RankListener&) = delete;
  RankListener& operator=(const RankListener&) = delete;
  /// Removes the socket.
  ~RankListener();

  /// Serves until stop().
  void run();

  /// From any thread.
  void stop();

 private:
  struct Core;
  explicit RankListener(std::unique_ptr<Core> core);

  std::unique_ptr<Core> core_;
};

/// What a process says.
struct RankMessage {
  std::string job;
  HostRanks ranks;
};

/// Errors: errc::pod_form.
[[nodiscard]] Result<RankMessage> parse_rank_message(std::string_view text);

}  // namespace daymark::cluster
