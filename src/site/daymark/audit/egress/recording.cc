#include "daymark/audit/egress/recording.h"

#include "daymark/audit/egress/interfaces.h"
#include "daymark/egress/errors.h"

namespace daymark::egress {

namespace {

class RecordingLoop {
 public:
  RecordingLoop(const Recording& how, Recorder& recorder, Clock& clock)
      : how_(how), recorder_(recorder), clock_(clock) {}

  Outcome<void> open() {
    DAYMARK_TRY(source_, how_.open());
    recorder_.begin(*source_, clock_.now());
    return save();
  }

  Outcome<void> run() {
    bool stopped = false;
    while (!stopped && clock_.now() < recorder_.planned_end()) {
      stopped = how_.sleep(how_.look_every);
      DAYMARK_CHECK(look());
      if (clock_.tick() - saved_ >= how_.save_every) DAYMARK_CHECK(save());
    }
    recorder_.end(stopped ? errc::egress_stopped : errc::egress_over);
    return save();
  }

 private:
  Outcome<void> look() {
    DAYMARK_TRY(const Sample found, source_->look());
    recorder_.take(found, interfaces_.take(), clock_.now());
    if (!found.is_removed) return {};
    recorder_.end(errc::egress_removed);
    DAYMARK_CHECK(save());
    source_.reset();
    return open();
  }

  Outcome<void> save() {
    saved_ = clock_.tick();
    return how_.save(recorder_.record());
  }

  const Recording& how_;
  Recorder& recorder_;
  Clock& clock_;
  std::unique_ptr<Source> source_;
  InterfaceCounters interfaces_;
  TickMillis saved_;
};

}  // namespace

Outcome<void> run_recording(const Recording& how, Recorder& recorder, Clock& clock) {
  RecordingLoop loop(how, recorder, clock);
  DAYMARK_CHECK(loop.open());
  Outcome<void> result = loop.run();
  // Save the traffic recorded so far. The caller gets the original error.
  if (!result) (void)how.save(recorder.record());
  return result;
}

}  // namespace daymark::egress
