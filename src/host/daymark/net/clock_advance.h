// Advances a simulated clock, and waits for the services that follow it (clock_follower.h).
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"

namespace daymark::net {

struct ClockAdvance {
  std::string clock_file;
  Millis span;                  ///< Zero only waits for the services.
  Millis step;                  ///< The longest single move, or zero for no limit.
  Millis timeout = minutes(1);  ///< The real time that the services get for each move.
};

struct AdvancedClock {
  Millis offset;                      ///< The new content of the file.
  std::vector<std::string> services;  ///< Those that have caught up.
};

/// Lets the services finish what is due, and then moves the clock step by step. After each step it
/// waits until none of them makes further progress. Concurrent calls take turns. `real_time`
/// measures the timeout. Errors: those of reading and writing the file, errc::clock_file_malformed,
/// errc::clock_not_caught_up. The clock keeps the steps that it has made.
[[nodiscard]] Outcome<AdvancedClock> advance_clock(const ClockAdvance& request, Clock& real_time);

}  // namespace daymark::net
