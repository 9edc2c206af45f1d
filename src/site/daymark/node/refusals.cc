#include "daymark/node/refusals.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <iterator>
#include <memory>
#include <optional>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/usage/opening_record.h"
#include "daymark/usage/refused_attempt.h"

namespace daymark::node {

namespace {

using governor::UsageRequest;

/// This keeps the time that denials take from a one-minute reading negligible.
constexpr std::int64_t refusals_a_reading = 20;

std::int64_t span_of(const UsageRequest& reading) {
  return (reading.end - reading.start).value;
}

/// Delays the start of a reading. Its usage is kept, up to what the GPU can do in the remaining
/// time.
void begin_later(UsageRequest& reading, Millis by, ledger::Peak peak) {
  reading.start = reading.start + by;
  ledger::Sums& use = reading.use;
  use.chip_millis.value =
      std::min(use.chip_millis.value, static_cast<std::uint64_t>(span_of(reading)));
  use.ops_high = std::min(use.ops_high, ledger::most_operations(peak, use.chip_millis));
  use.ops_low = std::min(use.ops_low, use.ops_high);
}

class DenialMeter {
 public:
  DenialMeter(agent::MeterReading meter, DenialSpool spool)
      : meter_(std::move(meter)), spool_(std::move(spool)) {}

  Outcome<std::vector<UsageRequest>> read(const governor::Status& status) {
    take_labels(spool_.left);
    DAYMARK_TRY(std::vector<UsageRequest> out, meter_(status));
    if (out.empty()) return out;
    // An opening stays on disk until there is a reading, so that it survives a restart.
    take_openings();
    std::vector<UsageRequest> refusals = take_refusals(out.front());
    if (refusals.empty()) return out;
    begin_later(out.front(), refusals.back().end - out.front().start, spool_.peak);
    std::ranges::move(out, std::back_inserter(refusals));
    return refusals;
  }

 private:
  /// If the file can't be read or its labels can't be stored, it is left for the next attempt.
  void take_labels(const std::string& file) {
    std::error_code none;
    if (!std::filesystem::exists(file, none)) return;
    const Outcome<usage::JobLabels> left = usage::read_job_labels(file);
    if (!left || !keep(*left)) return;
    std::filesystem::remove(file, none);
    for (const auto& [id, label] : *left) {
      if (usage::refusal_of(label)) waiting_.emplace_back(id, usage::refusal_span);
      if (usage::opening_of(label)) waiting_.emplace_front(id, usage::opening_span);
    }
  }

  void take_openings() {
    std::error_code failed;
    for (std::filesystem::directory_iterator at(spool_.openings, failed), end; !failed && at != end;
         at.increment(failed)) {
      if (at->path().extension() == ".labels") take_labels(at->path());
    }
  }

  bool keep(const usage::JobLabels& labels) {
    if (!kept_) {
      Outcome<usage::JobLabelFile> file = usage::JobLabelFile::open(spool_.labels);
      if (!file) return false;
      kept_ = *std::move(file);
    }
    return std::ranges::all_of(
        labels, [&](const auto& one) { return kept_->append(one.second).has_value(); });
  }

  /// Returns as many queued denials as fit at the start of the reading.
  std::vector<UsageRequest> take_refusals(const UsageRequest& reading) {
    std::vector<UsageRequest> out;
    UnixMillis at = reading.start;
    while (!waiting_.empty() && std::ssize(out) < refusals_a_reading) {
      const auto [job, span] = waiting_.front();
      if (at + span >= reading.end) break;
      UsageRequest& one = out.emplace_back();
      one.start = at;
      at = one.end = at + span;
      one.level = reading.level;
      one.job = job;
      waiting_.pop_front();
    }
    return out;
  }

  agent::MeterReading meter_;
  DenialSpool spool_;
  std::optional<usage::JobLabelFile> kept_;
  std::deque<std::pair<JobId, Millis>> waiting_;  ///< With the lengths of their records.
};

}  // namespace

Outcome<bool> leave_labels(const std::string& file, const std::vector<usage::JobLabel>& labels) {
  if (path_exists(file)) return false;
  std::string lines;
  for (const usage::JobLabel& label : labels)
    lines += usage::print_job_label(label);
  DAYMARK_CHECK(write_text(file, lines, FileMode::secret));
  return true;
}

agent::MeterReading with_refusals(agent::MeterReading meter, DenialSpool spool) {
  return [core = std::make_shared<DenialMeter>(std::move(meter), std::move(spool))](
             const governor::Status& status) { return core->read(status); };
}

}  // namespace daymark::node
