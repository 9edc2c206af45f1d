#include "daymark/agent/metering/usage_recorder.h"

#include <limits>

#include "daymark/governor/errors.h"
#include "daymark/usage/ledger_checkpoints.h"

namespace daymark::agent {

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

/// Removes a record that was stored and never counted. Where counted ones are missing, the next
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
