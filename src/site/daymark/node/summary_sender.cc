#include "daymark/node/summary_sender.h"

#include <filesystem>
#include <sstream>

#include <fmt/format.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/base/timer.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/billing/upload.h"

namespace daymark::node {

namespace {

constexpr std::size_t posted_max = 16;
/// It has the reader's key and a day. The authority has stored all days before that one.
constexpr std::string_view progress_file = "sent";
/// It exists once the summaries reach the GPU's departure.
constexpr std::string_view closed_file = "closed";

}  // namespace

void SummarySender::load(const crypto::ExchangePublicKey& reader) {
  reader_ = reader;
  days_ = files_.days();
  progress_ = read_text(files_.path_of(progress_file)).value_or("");
  std::string key;
  billing::Day first = 0;
  std::istringstream(progress_) >> key >> first;
  unsent_ = {days_.lower_bound(key == to_hex(reader.bytes) ? first : 0), days_.end()};
  std::error_code none;
  is_closed_ = std::filesystem::exists(files_.path_of(closed_file), none);
}

/// The first record after a start goes out at once, so that a new GPU soon shows in a statement.
Outcome<void> SummarySender::summarise(const SenderRound& round) {
  // A GPU that has left its fleet reports nothing after its departure (PROTOCOL §14.8).
  if (round.has_left && is_closed_) {
    has_more_ = false;
    return {};
  }
  const bool closes = round.has_left;
  const bool has_record = round.counted_until != UnixMillis{};
  const bool is_urgent = round.is_urgent || !has_sent_record_;
  const UnixMillis due{round.counted_until.value -
                       (is_urgent ? 0 : round.counted_until.value % hours(1).value)};
  if (!std::exchange(has_more_, false) && !closes && due <= until_) return {};
  SummaryGoal goal{round.chip, !is_urgent};
  if (closes) goal.closed_until = round.now;
  DAYMARK_TRY(const SummaryFiles::Extension extended, files_.extend(days_, goal));
  days_.insert(extended.days.begin(), extended.days.end());
  unsent_.insert(extended.days.begin(), extended.days.end());
  until_ = extended.until;
  has_more_ = extended.has_more;
  DAYMARK_CHECK(extended.written);
  has_sent_record_ = has_record;
  if (!closes || has_more_) return {};
  is_closed_ = true;
  return write_text(files_.path_of(closed_file), "");
}

/// A day that contradicts the authority's is dropped. That happens to a host that was restored from
/// a backup, and the rest of that day is then unmetered.
Outcome<void> SummarySender::collect_verdicts(const SenderRound& round) {
  Outcome<void> out;
  std::erase_if(posted_, [&](const auto& entry) {
    const auto& [day, posted] = entry;
    const std::optional<authority::sync::Verdict> verdict = post_(round.chip, posted.upload);
    if (!verdict) return false;
    if (verdict->finding != Errc{} && days_.contains(posted.previous) &&
        resent_.insert(posted.previous).second)
      unsent_.insert(posted.previous);
    if (verdict->finding == Errc{}) resent_.erase(posted.previous);
    if (verdict->error == Errc{}) return true;
    if (verdict->error != errc::authority_rate) {
      out = refuse(verdict->error, fmt::format("usage summary of {:.10}",
                                               to_rfc3339(billing::range_of_day(day).start)));
    }
    if (verdict->error == errc::authority_document_old || verdict->error == errc::ledger_interval)
      return true;
    unsent_.insert(day);
    refused_at_ = round.now;
    pause_ = verdict->error == errc::authority_rate ? seconds(30) : minutes(10);
    return true;
  });
  return out;
}

Outcome<void> SummarySender::send(billing::Day day, const SenderRound& round) {
  Outcome<billing::Summary> summary = files_.read(day);
  if (!summary) {
    unsent_.erase(day);
    return std::unexpected(std::move(summary).error());
  }
  const billing::SummaryHead& head = summary->head;
  const std::vector<Byte> claim = billing::summary_claim(billing::head_hash(print_head(head)));
  DAYMARK_TRY(const auto attestation, governor_.attest(random_.draw<8>(), claim));
  Posted& posted =
      posted_[day] = {print_upload(*summary, attestation.bytes, *round.sealer, random_),
                      billing::day_of(head.previous_until - Millis{1})};
  unsent_.erase(day);
  post_(round.chip, posted.upload);
  return {};
}

Outcome<void> SummarySender::save_progress() {
  if (days_.empty() || !reader_) return {};
  billing::Day first = *days_.rbegin();
  if (!unsent_.empty()) first = std::min(first, *unsent_.begin());
  if (!posted_.empty()) first = std::min(first, posted_.begin()->first);
  std::string progress = fmt::format("{} {}\n", to_hex(reader_->bytes), first);
  if (progress == progress_) return {};
  DAYMARK_CHECK(write_text(files_.path_of(progress_file), progress));
  progress_ = std::move(progress);
  return {};
}

Outcome<void> SummarySender::step(const SenderRound& round) {
  if (reader_ != round.sealer->reader()) load(round.sealer->reader());
  Outcome<void> out;
  const auto note = [&](Outcome<void> done) {
    if (out) out = std::move(done);
  };
  note(summarise(round));
  note(collect_verdicts(round));
  const bool may_send = has_elapsed(pause_, refused_at_, round.now);
  for (auto next = unsent_.begin();
       may_send && next != unsent_.end() && posted_.size() < posted_max;) {
    const billing::Day day = *next++;
    if (!posted_.contains(day)) note(send(day, round));
  }
  note(save_progress());
  return out;
}

}  // namespace daymark::node
