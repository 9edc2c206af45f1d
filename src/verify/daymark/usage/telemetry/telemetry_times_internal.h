// The times of the rows of a telemetry table.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "daymark/base/units.h"

namespace daymark::usage::internal {

/// Gives times to rows that have none. A tool prints all GPUs of a host in each round, in any
/// order, so a round ends where a GPU appears again. Not thread-safe.
class RoundClock {
 public:
  void set_interval(Millis interval) { interval_ = interval; }

  /// Begins a round at a time that the file states between two tables.
  void set_time(Millis time);

  /// `device` is any number that is unique to the GPU, or to the partition of it.
  [[nodiscard]] Millis time_of(std::string_view host, std::uint64_t device);

  /// True if some time rests on the interval rather than on the file.
  [[nodiscard]] bool has_used_interval() const { return has_used_interval_; }

 private:
  struct Round {
    std::uint64_t number = 0;
    Millis time;
  };

  Millis interval_ = seconds(1);
  Millis start_;
  Millis latest_;
  std::optional<Millis> offset_;  ///< From stated times to the times that are returned.
  std::uint64_t rounds_ = 0;
  std::unordered_map<std::string, Round> hosts_;
  std::unordered_map<std::uint64_t, std::uint64_t> last_round_;
  bool has_used_interval_ = false;
};

/// The sampling interval in a command line that was saved with its output, such as
/// "$ nvidia-smi dmon -d 5".
[[nodiscard]] std::optional<Millis> interval_in_command(const std::vector<std::string_view>& words);

}  // namespace daymark::usage::internal
