// The ranks of this process, and the door at which they are counted (gate/cluster/rank_listener.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>

namespace daymark::nccl {

/// What became of a communicator.
struct RankAnswer {
  enum class Kind { counted, refused, unasked } kind = Kind::counted;
  std::string reason;  ///< why it was refused, or why nobody could be asked
};

/// Safe from several threads. The process counts for as long as this lives.
class RankCount {
 public:
  RankCount() = default;
  RankCount(const RankCount&) = delete;
  RankCount& operator=(const RankCount&) = delete;
  RankCount(RankCount&&) = delete;
  RankCount& operator=(RankCount&&) = delete;
  ~RankCount();

  /// One rank of this process joins a communicator of `ranks`. Asks only where that is more than
  /// was counted before, and waits for three seconds at most.
  RankAnswer join(std::uint64_t communicator, std::size_t ranks);

  void leave(std::uint64_t communicator);

 private:
  struct Joined {
    std::size_t ranks = 0;
    std::size_t here = 0;  ///< ranks that are this process
  };

  RankAnswer ask(std::size_t ranks, std::size_t here);
  [[nodiscard]] bool connect();
  void close();

  std::mutex mutex_;
  std::map<std::uint64_t, Joined> joined_;
  std::size_t counted_ranks_ = 0;
  std::size_t counted_here_ = 0;
  int socket_ = -1;
};

}  // namespace daymark::nccl
