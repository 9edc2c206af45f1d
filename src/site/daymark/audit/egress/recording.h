// The life of a recording: looks once a second, saves once a minute, goes on where the counting was
// taken away.
#pragma once

#include <functional>
#include <memory>

#include "daymark/audit/egress/recorder.h"
#include "daymark/base/time.h"

namespace daymark::egress {

struct Recording {
  Millis look_every = seconds(1);
  /// What is lost at most if the recorder dies.
  Millis save_every = minutes(1);
  std::function<Outcome<std::unique_ptr<Source>>()> open;
  std::function<Outcome<void>(const Record&)> save;
  /// Waits for so long; true where it was told to stop.
  std::function<bool(Millis)> sleep;
};

/// Goes on until the recorder's planned end, or until `sleep` says so; the whole record is saved
/// then. Errors: those of `open`, `save` and the source, after saving what was seen.
[[nodiscard]] Outcome<void> run_recording(const Recording& how, Recorder& recorder, Clock& clock);

}  // namespace daymark::egress
