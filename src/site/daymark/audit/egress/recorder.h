// Adds up what a source finds, and keeps the times in which nobody looked apart. No clock, no disk.
#pragma once

#include "daymark/audit/egress/flow_table.h"
#include "daymark/audit/egress/source.h"

namespace daymark::egress {

/// Without a look for so long a source that polls has missed what happened.
inline constexpr Millis silence_max = seconds(10);

/// Not thread-safe.
class Recorder {
 public:
  /// Goes on with what `before` holds; a new record has host, group and span alone.
  explicit Recorder(Record before);

  /// From now on `source` is looked at.
  void begin(const Source& source, UnixMillis now);

  void take(const Sample& look, const std::vector<Interface>& interfaces, UnixMillis now);

  /// `reason` as in outflow::Period::ending. Until then the record says errc::egress_untold.
  void end(Errc reason);

  /// As it stands: what a reader finds if the recorder dies now.
  [[nodiscard]] Record record() const;

  /// When the time that was asked for is over.
  [[nodiscard]] UnixMillis planned_end() const;

 private:
  void open_period(UnixMillis now);

  Record record_;
  FlowTable table_;
  CountingMethod way_ = CountingMethod::programs;
};

}  // namespace daymark::egress
