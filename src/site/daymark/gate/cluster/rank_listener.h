// The socket on which a host's processes report their ranks. The NCCL plugin (plugins/nccl)
// connects to it before a communicator is created.
//
//   request:  "1 RANKS HERE JOB"   the largest communicator's size, and the process's own ranks
//   response: "ok" / "no REASON"
//
// Each is one SOCK_SEQPACKET message. A process is counted while its connection is open, so a
// killed process is dropped automatically. Every user on the host may connect.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/gate/cluster/job_ranks.h"

namespace daymark::cluster {

/// Receives a job's rank count for this host. If it refuses an increase, the previous count
/// remains.
using RankHandler = std::function<Outcome<void>(const std::string& job, const HostRanks& ranks)>;

struct RankListenerOptions {
  std::string path;            ///< The socket's path, at most 107 bytes long.
  Millis repeat = minutes(1);  ///< How often counts are resent, so that they don't expire.
  Millis settle = seconds(5);  ///< Process exits are reported in batches at this interval.
  std::size_t processes_max = 4096;
  /// Looks up the job of a process ID. If it returns an empty string, the job name that the process
  /// reports is used.
  std::function<std::string(int process)> job_of = {};
};

/// Serves on the thread that calls run(), and calls `take` only on that thread.
class RankListener {
 public:
  /// Replaces a stale socket. Errors: errc::net_path_too_long, errc::net_address_in_use,
  /// errc::net_not_listening.
  [[nodiscard]] static Outcome<RankListener> listen(RankListenerOptions options, RankHandler take);

  RankListener(RankListener&&) noexcept;
  RankListener& operator=(RankListener&&) noexcept;
  RankListener(const RankListener&) = delete;
  RankListener& operator=(const RankListener&) = delete;
  /// Removes the socket.
  ~RankListener();

  /// Serves until stop() is called.
  void run();

  /// May be called from any thread.
  void stop();

 private:
  struct Core;
  explicit RankListener(std::unique_ptr<Core> core);

  std::unique_ptr<Core> core_;
};

/// A parsed request from a process.
struct RankMessage {
  std::string job;
  HostRanks ranks;
};

/// Errors: errc::pod_form.
[[nodiscard]] Result<RankMessage> parse_rank_message(std::string_view text);

}  // namespace daymark::cluster
