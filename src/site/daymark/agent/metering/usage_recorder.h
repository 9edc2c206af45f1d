// Gets meter readings into a GPU's ledger. They wait in a backlog, and each record is stored before
// the governor counts it, so that the ledger never depends on a record that is not on disk.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <stop_token>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/governor/client.h"
#include "daymark/governor/message.h"
#include "daymark/governor/status.h"
#include "daymark/usage/record_file.h"

namespace daymark::agent {

/// Queues readings while the disk is full or the governor is unreachable. Not thread-safe.
class UsageBacklog {
 public:
  using Count = std::function<Outcome<void>(const governor::UsageRequest& reading)>;

  /// Readings are dated by the host's clock. If that is far from the GPU's clock, they are shifted
  /// to the GPU's time, because the ledger would refuse them.
  void add(const std::vector<governor::UsageRequest>& readings,
           const governor::ClockReading& clock);

  /// Counts the oldest readings, but only a few, so that orders and licences do not wait long. A
  /// reading that the governor will never accept is dropped. Errors: the last error of `count`.
  [[nodiscard]] Outcome<void> drain(const Count& count, const std::stop_token& stop);

  /// How far the latest readings were shifted.
  [[nodiscard]] Millis shift() const { return shift_; }

  [[nodiscard]] bool empty() const { return waiting_.empty(); }

  [[nodiscard]] std::size_t size() const { return waiting_.size(); }

 private:
  std::deque<governor::UsageRequest> waiting_;
  Millis shift_;             ///< From the host's time to the GPU's.
  bool was_behind_ = false;  ///< The ledger refused a reading as older than its last record.
};

/// Stores each record, and then has the governor count it. It also writes a checkpoint of the
/// ledger each day, and after records were lost (usage/ledger_checkpoints.h). Not thread-safe. The
/// referenced objects must outlive it.
class UsageRecorder {
 public:
  UsageRecorder(governor::Client& governor, usage::RecordFile file, Random& random)
      : governor_(governor), file_(std::move(file)), random_(random) {}

  /// Errors, after which the reading may be offered again: the governor's, errc::file_not_written,
  /// errc::file_not_read.
  [[nodiscard]] Outcome<void> count(const governor::UsageRequest& reading);

  /// The end of the latest reading that this object has had counted, or 0.
  [[nodiscard]] UnixMillis counted_until() const { return counted_until_; }

 private:
  [[nodiscard]] Outcome<void> count_then_store(const governor::UsageRequest& reading);
  [[nodiscard]] Outcome<void> match_file(const ledger::Head& head);
  [[nodiscard]] Outcome<void> checkpoint(UnixMillis next_start, std::vector<Byte> ledger);

  governor::Client& governor_;
  usage::RecordFile file_;
  Random& random_;
  UnixMillis counted_until_;
  bool has_previews_ = true;                   ///< Governors of earlier releases have none.
  std::optional<ledger::Head> stored_;         ///< The ledger that the file is known to match.
  std::optional<UnixMillis> checkpointed_at_;  ///< If empty, the next record needs a checkpoint.
};

}  // namespace daymark::agent
