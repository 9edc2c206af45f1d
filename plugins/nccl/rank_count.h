// Tracks this process's ranks and reports them to `daymark allocation ranks`
// (gate/cluster/rank_listener.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>

namespace daymark::nccl {

/// The result of reporting a communicator.
struct RankAnswer {
  enum class Kind { counted, refused, unreachable } kind = Kind::counted;
  std::string reason;  ///< Why it was refused, or why the counter could not be reached.
};

/// Thread-safe. The process is counted for as long as this object exists.
class RankCount {
 public:
  RankCount() = default;
  RankCount(const RankCount&) = delete;
  RankCount& operator=(const RankCount&) = delete;
  RankCount(RankCount&&) = delete;
  RankCount& operator=(RankCount&&) = delete;
  ~RankCount();

  /// Records that one rank of this process joins a communicator of size `ranks`. It contacts the
  /// counter only if the count has grown, and waits at most three seconds.
  RankAnswer join(std::uint64_t communicator, std::size_t ranks);

  void leave(std::uint64_t communicator);

 private:
  struct Joined {
    std::size_t ranks = 0;
    std::size_t here = 0;  ///< The ranks that belong to this process.
  };

  RankAnswer report(std::size_t ranks, std::size_t here);
  [[nodiscard]] bool connect();
  void close();

  std::mutex mutex_;
  std::map<std::uint64_t, Joined> joined_;
  std::size_t counted_ranks_ = 0;
  std::size_t counted_here_ = 0;
  int socket_ = -1;
};

}  // namespace daymark::nccl
