#include "daymark/node/summary_sender.h"

#include <filesystem>
#include <sstream>

#include <fmt/format.h>

#include "daymark/authority/client/sync_client.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/time.h"
#include "daymark/base/timer.h"
#include "daymark/cbor/errors.h"
#include "daymark/ledger/errors.h"
#include "daymark/order/errors.h"
#include "daymark/usage/activity_file.h"
#include "daymark/usage/billing/period.h"
#include "daymark/usage/billing/summary_builder.h"
#include "daymark/usage/billing/upload.h"
#include "daymark/usage/record_file.h"

namespace daymark::node {

std::string SummaryFiles::path_of(billing::Day day) const {
  constexpr std::size_t date_length = 10;
  return path_of(to_rfc3339(billing::range_of_day(day).start).substr(0, date_length));
}

std::set<billing::Day> SummaryFiles::days() const {
  std::set<billing::Day> out;
  std::error_code failed;
  for (std::filesystem::directory_iterator at(sources_.directory, failed), end;
       !failed && at != end; at.increment(failed)) {
    if (const auto dates = billing::dates_named(at->path().filename().string()))
      out.insert(dates->first);
  }
  return out;
}

Outcome<billing::Summary> SummaryFiles::read(billing::Day day) const {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(path_of(day), billing::upload_size_max));
  return about(billing::parse_summary(bytes), path_of(day));
}

Outcome<SummaryFiles::Extension> SummaryFiles::extend(const std::set<billing::Day>& days,
                                                      const SummaryGoal& goal) const {
  constexpr std::size_t records_at_once = 10'000;
  std::optional<billing::Summary> latest;
  for (auto day = days.rbegin(); !latest && day != days.rend(); ++day)
    if (Outcome<billing::Summary> intact = read(*day)) latest = *std::move(intact);
  Extension out;
  if (latest) out.until = latest->head.until;
  const usage::TimeRange wanted{out.until - billing::summary_overlap,
                                billing::range_of_day(billing::day_max).start};
  DAYMARK_TRY(const auto records,
              usage::read_records_within(sources_.records, wanted, records_at_once));
  out.has_more = records.size() == records_at_once;
  std::set<JobId> jobs;
  usage::TimeRange recorded;
  if (!records.empty()) recorded = {records.front().start, records.back().end};
  for (const ledger::UsageRecord& record : records)
    if (record.job != JobId{}) jobs.insert(record.job);
  DAYMARK_TRY(const auto activity,
              usage::read_activity(usage::activity_file_of(sources_.records), recorded));
  DAYMARK_TRY(const usage::JobLabels labels, usage::read_labels_of(sources_.labels, jobs));
  const billing::SummaryInput input{goal.chip,
                                    records,
                                    activity,
                                    &labels,
                                    goal.whole_hours && !out.has_more,
                                    out.has_more ? std::nullopt : goal.closed_until};
  for (const billing::Summary& summary : extend_summaries(std::move(latest), input)) {
    out.written = make_folder(sources_.directory);
    if (out.written)
      out.written = write_file(path_of(summary.head.day), print_summary(summary), FileMode::secret);
    if (!out.written) break;
    out.days.push_back(summary.head.day);
    out.until = summary.head.until;
  }
  out.has_more = out.has_more && out.written && !out.days.empty();
  return out;
}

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
  is_closed_ = path_exists(files_.path_of(closed_file));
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

CollectionSetting::CollectionSetting(std::string file)
    : file_(std::move(file)),
      message_(read_file(file_, billing::collection_size_max).value_or(std::vector<Byte>{})),
      accepted_(billing::parse_collection(message_).value_or(billing::Collection{})) {}

Outcome<void> CollectionSetting::fetch(const authority::AuthorityClient& server, ByteView charter) {
  DAYMARK_TRY(const std::string body, server.get("/usage/collection"));
  const ByteView message = bytes_of(body);
  DAYMARK_TRY(const order::Charter held, about(order::parse_charter(charter), "charter"));
  if (const Result<void> verified = billing::verify_collection(message, held); !verified) {
    return refuse(
        verified.error().code, "usage collection",
        "the fleet's current owner has not signed it. Run `daymark usage collect` with that key");
  }
  DAYMARK_TRY(const billing::Collection next, billing::parse_collection(message));
  if (next.issued <= accepted_.issued) return {};
  DAYMARK_CHECK(write_file(file_, message));
  message_.assign(message.begin(), message.end());
  accepted_ = next;
  return {};
}

Outcome<void> CollectionSetting::offer(const authority::AuthorityClient& server) const {
  DAYMARK_CHECK(server.post("/usage/collection", message_, "application/cbor"));
  return {};
}

Outcome<void> CollectionSetting::follow(UnixMillis announced,
                                        const authority::AuthorityClient& server,
                                        governor::Client* governor) {
  const bool is_newer = announced > accepted_.issued;
  if (announced == accepted_.issued || (is_newer && governor == nullptr)) return {};
  std::pair<UnixMillis, std::vector<Byte>> attempt{announced, {}};
  if (is_newer) {
    DAYMARK_TRY(attempt.second, governor->charter());
  }
  if (refused_ == attempt) return refusal_;
  refusal_ = is_newer ? fetch(server, attempt.second) : offer(server);
  const Errc code = refusal_ ? Errc{} : refusal_.error().error.code;
  const bool is_final =
      code == errc::cose_signature || code == errc::order_charter ||
      (!is_newer && (code == errc::authority_refused || code == errc::authority_not_found));
  refused_.reset();
  if (is_final) refused_ = std::move(attempt);
  return refusal_;
}

UsageUpload::UsageUpload(const installation::Directory& directory,
                         std::span<const std::unique_ptr<NodeChip>> chips, const NodePeers& peers)
    : peers_(peers), setting_(directory.usage_collection()) {
  for (const std::unique_ptr<NodeChip>& chip : chips) {
    const std::string& name = chip->name();
    gpus_.push_back({*chip,
                     {{directory.summaries(name), directory.records(name), directory.labels()},
                      chip->governor(),
                      std::bind_front(&authority::sync::Client::post_summary, peers.sync),
                      *peers.random},
                     agent::Teller(name)});
  }
}

bool UsageUpload::step(bool is_urgent) {
  using governor::Standing;
  const auto in_service = std::ranges::find_if(gpus_, [](const Gpu& gpu) {
    const Standing standing = gpu.chip.state().status.status.standing;
    return standing != Standing::unprovisioned && standing != Standing::released;
  });
  if (const std::optional<UnixMillis> announced = peers_.sync->collection();
      announced && peers_.sync->state()) {
    problems_.tell(
        setting_.follow(*announced, peers_.sync->direct(),
                        in_service == gpus_.end() ? nullptr : &in_service->chip.governor()));
  }
  const std::optional<crypto::ExchangePublicKey>& reader = setting_.reader();
  if (!reader) return false;
  if (!sealer_ || sealer_->reader() != *reader) sealer_.emplace(*reader, *peers_.random);
  const UnixMillis now = peers_.clock->now();
  bool has_more = false;
  for (Gpu& gpu : gpus_) {
    const governor::Status& status = gpu.chip.state().status.status;
    if (status.standing == Standing::unprovisioned) continue;
    gpu.problems.tell(gpu.sender.step(
        {gpu.chip.state().chip, status.clock.fresh ? status.clock.latest : now,
         gpu.chip.counted_until(), status.standing == Standing::released, is_urgent, &*sealer_}));
    has_more = has_more || gpu.sender.has_more();
  }
  return has_more;
}

}  // namespace daymark::node
