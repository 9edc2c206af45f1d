// Accumulates samples into a record, and tracks the periods that they cover. It does no I/O.
#pragma once

#include "daymark/audit/egress/flow_table.h"
#include "daymark/audit/egress/source.h"

namespace daymark::egress {

/// If a polling source is not sampled for this long, the interval is recorded as a gap.
inline constexpr Millis silence_max = seconds(10);

/// Not thread-safe.
class Recorder {
 public:
  /// Continues the record `before`. For a new record, set only its host, cgroup and duration.
  explicit Recorder(Record before);

  /// Starts a new period with samples from `source`.
  void begin(const Source& source, UnixMillis now);

  void take(const Sample& look, const std::vector<Interface>& interfaces, UnixMillis now);

  /// Sets Period::ending for the current period, which is errc::egress_untold until then.
  void end(Errc reason);

  /// Returns the record so far.
  [[nodiscard]] Record record() const;

  /// Returns the end of the requested duration.
  [[nodiscard]] UnixMillis planned_end() const;

 private:
  void open_period(UnixMillis now);

  Record record_;
  FlowTable table_;
  CountingMethod way_ = CountingMethod::programs;
};

}  // namespace daymark::egress
