#include "daymark/agent/metering/usage_recorder.h"

#include <limits>

#include "daymark/base/error_table.h"
#include "daymark/governor/errors.h"
#include "daymark/usage/ledger_checkpoints.h"

namespace daymark::agent {

namespace {

constexpr std::size_t backlog_max = 100'000;  // Ten weeks of one reading a minute.
constexpr std::size_t drained_max = 1'000;

/// Whether the governor has refused the reading for its content, so that a retry is pointless.
bool is_final(Errc code) {
  return code == errc::gov_usage_order || code == errc::gov_usage_ahead ||
         entry_of(code).name.starts_with("ledger_");
}

}  // namespace

void UsageBacklog::add(const std::vector<governor::UsageRequest>& readings,
                       const governor::ClockReading& clock) {
  if (readings.empty()) return;
  if (clock.fresh) {
    const UnixMillis end = readings.back().end;
    const auto is_ahead = [&](Millis shift) {
      return end + shift > clock.latest + governor::usage_ahead_max;
    };
    const bool lags = end + shift_ + governor::usage_ahead_max < clock.earliest;
    if (is_ahead(shift_) || (lags && shift_.value < 0)) {
      shift_ = is_ahead({}) ? clock.earliest - end : Millis{};
    }
    // Old readings are normal after a pause, but not if they are older than the ledger's last
    // record.
    if (lags && was_behind_) shift_ = clock.earliest - end;
    was_behind_ = false;
  }
  for (governor::UsageRequest reading : readings) {
    reading.start = reading.start + shift_;
    reading.end = reading.end + shift_;
    if (waiting_.size() == backlog_max) waiting_.pop_front();
    waiting_.push_back(reading);
  }
}

Outcome<void> UsageBacklog::drain(const Count& count, const std::stop_token& stop) {
  Outcome<void> out;
  for (std::size_t i = 0; i < drained_max && !waiting_.empty() && !stop.stop_requested(); ++i) {
    if (Outcome<void> counted = count(waiting_.front()); !counted) {
      const Errc code = counted.error().error.code;
      if (!is_final(code)) return counted;
      was_behind_ = code == errc::gov_usage_order;
      out = std::move(counted);
    }
    waiting_.pop_front();
  }
  return out;
}

Outcome<void> UsageRecorder::count(const governor::UsageRequest& reading) {
  if (!has_previews_) return count_then_store(reading);
  Outcome<governor::UsagePreview> preview = governor_.preview_usage(reading);
  has_previews_ = preview || preview.error().error.code != errc::gov_message;
  if (!has_previews_) return count_then_store(reading);
  if (!preview) return std::unexpected(std::move(preview).error());
  constexpr ledger::Peak any_peak{{std::numeric_limits<std::uint64_t>::max()}};
  DAYMARK_TRY(const ledger::SumTree tree, ledger::SumTree::load(preview->ledger, any_peak));
  if (stored_ != tree.head()) DAYMARK_CHECK(match_file(tree.head()));
  const auto day_of = [](UnixMillis time) { return time.value / days(1).value; };
  if (!checkpointed_at_ || day_of(*checkpointed_at_) != day_of(reading.start)) {
    DAYMARK_CHECK(checkpoint(reading.start, std::move(preview->ledger)));
  }
  DAYMARK_CHECK(file_.store(preview->record));
  stored_.reset();
  DAYMARK_TRY(const governor::CountedUsage counted, governor_.record_usage(reading));
  counted_until_ = reading.end;
  // Another agent came in between, or the governor restarted.
  if (counted.record != preview->record) {
    DAYMARK_CHECK(file_.remove_last(preview->record));
    return file_.append(counted.record);
  }
  stored_ = counted.head;
  return {};
}

Outcome<void> UsageRecorder::count_then_store(const governor::UsageRequest& reading) {
  DAYMARK_TRY(const governor::CountedUsage counted, governor_.record_usage(reading));
  counted_until_ = reading.end;
  return file_.append(counted.record);
}

/// Removes a record that was stored but never counted. If counted records are missing, the next
/// record gets a checkpoint.
Outcome<void> UsageRecorder::match_file(const ledger::Head& head) {
  DAYMARK_TRY(const auto checkpoints,
              usage::read_checkpoints(usage::checkpoint_file_of(file_.path())));
  const usage::LedgerCheckpoint last =
      checkpoints.empty() ? usage::LedgerCheckpoint{} : checkpoints.back();
  const usage::TimeRange since{last.next_start, {std::numeric_limits<std::int64_t>::max()}};
  DAYMARK_TRY(const auto records, usage::read_records_within(file_.path(), since));
  const std::optional<std::size_t> uncounted = usage::uncounted_records(last, records, head);
  if (uncounted == 1U) {
    ByteArray<ledger::record_size_max> space{};
    DAYMARK_TRY(const ByteView encoded, ledger::encode(records.back(), space));
    DAYMARK_CHECK(file_.remove_last(encoded));
  }
  checkpointed_at_ = uncounted.value_or(2) <= 1 ? std::optional(last.next_start) : std::nullopt;
  stored_ = head;
  return {};
}

Outcome<void> UsageRecorder::checkpoint(UnixMillis next_start, std::vector<Byte> ledger) {
  DAYMARK_TRY(auto attestation, governor_.attest(random_.draw<sizeof(Digest)>()));
  DAYMARK_CHECK(
      usage::append_checkpoint(usage::checkpoint_file_of(file_.path()),
                               {next_start, std::move(ledger), std::move(attestation.bytes)}));
  checkpointed_at_ = next_start;
  return {};
}

}  // namespace daymark::agent
