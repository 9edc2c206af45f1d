// Meter readings on their way into a chip's ledger.
#pragma once

#include <deque>
#include <functional>
#include <stop_token>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/governor/message.h"
#include "daymark/governor/status.h"

namespace daymark::agent {

/// Readings wait here while the disk is full or the governor is away. Not thread-safe.
class UsageBacklog {
 public:
  using Count = std::function<Outcome<void>(const governor::UsageRequest& reading)>;

  /// Readings are dated by the host's clock. Where that is far from the chip's, they are moved to
  /// the chip's time, since the ledger would refuse them.
  void add(const std::vector<governor::UsageRequest>& readings,
           const governor::ClockReading& clock);

  /// Counts the oldest readings: so few that orders and licences need not wait long. A reading that
  /// the governor will never take is dropped. Errors: the last of `count`.
  [[nodiscard]] Outcome<void> drain(const Count& count, const std::stop_token& stop);

  /// How far the latest readings were moved.
  [[nodiscard]] Millis shift() const { return shift_; }

  [[nodiscard]] bool empty() const { return waiting_.empty(); }

  [[nodiscard]] std::size_t size() const { return waiting_.size(); }

 private:
  std::deque<governor::UsageRequest> waiting_;
  Millis shift_;             ///< from the host's time to the chip's
  bool was_behind_ = false;  ///< the ledger refused a reading as older than its last record
};

}  // namespace daymark::agent
