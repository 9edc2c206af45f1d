// The recording loop. It takes samples, saves the record periodically, and reattaches the counters
// if someone detaches them.
#pragma once

#include <functional>
#include <memory>

#include "daymark/audit/egress/recorder.h"
#include "daymark/base/time.h"

namespace daymark::egress {

struct Recording {
  Millis look_every = seconds(1);
  /// The most that is lost if the recorder crashes.
  Millis save_every = minutes(1);
  std::function<Outcome<std::unique_ptr<Source>>()> open;
  std::function<Outcome<void>(const Record&)> save;
  /// Sleeps for the given time. Returns true if the recording should stop.
  std::function<bool(Millis)> sleep;
};

/// Records until the planned end or until `sleep` returns true, and then saves the record. Errors:
/// those of `open`, `save` and the source. The traffic recorded before an error is saved.
[[nodiscard]] Outcome<void> run_recording(const Recording& how, Recorder& recorder, Clock& clock);

}  // namespace daymark::egress
