#include "daymark/authority/metering/summaries.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/ledger/errors.h"

namespace daymark::authority::metering {

namespace {

std::vector<Byte> day_subject(billing::Day day) {
  std::vector<Byte> out;
  for (const unsigned shift : {24U, 16U, 8U, 0U})
    out.push_back(static_cast<Byte>(static_cast<std::uint64_t>(day) >> shift));
  return out;
}

Result<billing::HashedHead> head_in(const Document& document) {
  if (document.kind == DocumentKind::usage_head) return billing::parse_head(document.body);
  DAYMARK_TRY(billing::Upload upload, billing::parse_upload(document.body));
  return std::move(upload.head);
}

Outcome<void> add_days(Records& records, const DocumentRange& range, StoredDays& out) {
  DAYMARK_TRY(std::vector<Document> found, records.documents_in(range));
  for (Document& document : found) {
    DAYMARK_TRY(out.heads.emplace_back(), about(head_in(document), "usage summary"));
    out.documents.push_back(std::move(document));
  }
  return {};
}

}  // namespace

Outcome<std::vector<Byte>> stored_collection(Records& records) {
  DAYMARK_TRY(std::vector<Document> found, records.documents(DocumentKind::usage_collection, {}));
  return found.empty() ? std::vector<Byte>{} : std::move(found.front().body);
}

Outcome<std::vector<Byte>> SummaryIntake::stored(DocumentKind kind, const ChipId& gpu,
                                                 billing::Day day) {
  if (const auto fresh = accepted_.find({kind, gpu, day}); fresh != accepted_.end())
    return fresh->second;
  DAYMARK_TRY(auto found,
              records_.documents_in({kind, gpu, day_subject(day), day_subject(day), 1}));
  return found.empty() ? std::vector<Byte>{} : std::move(found.front().body);
}

/// This bounds what a host can store (PROTOCOL §12.7). Its records can begin while the GPU waits
/// for its enrolment.
Outcome<void> SummaryIntake::check_date(const billing::SummaryHead& head) {
  constexpr Millis before_enrolment_max = days(90);
  if (head.until > now_ + days(1))
    return refuse(errc::ledger_interval, "usage summary", "it ends in the future");
  if (head.until + before_enrolment_max >= now_) return {};
  DAYMARK_TRY(const auto enrolment, records_.order_at({head.chip, 1}));
  const bool is_enrolled = enrolment && enrolment->publication &&
                           head.until + before_enrolment_max >= enrolment->publication->logged_at;
  if (is_enrolled) return {};
  return refuse(errc::ledger_interval, "usage summary", "it ends long before the GPU's enrolment");
}

Outcome<bool> SummaryIntake::has_previous(const billing::SummaryHead& head) {
  if (head.previous_until == UnixMillis{}) return true;
  DAYMARK_TRY(const std::vector<Byte> encoded,
              stored(DocumentKind::usage_head, head.chip,
                     billing::day_of(head.previous_until - Millis{1})));
  const Result<billing::HashedHead> previous = billing::parse_head(encoded);
  return previous && previous->head.until >= head.previous_until;
}

Outcome<SummaryIntake::Accepted> SummaryIntake::take(const ChipRecord& gpu, ByteView encoded) {
  DAYMARK_TRY(const billing::Upload upload, about(billing::parse_upload(encoded), "usage summary"));
  DAYMARK_CHECK(about(billing::verify_upload(upload, gpu.key), "usage summary"));
  const billing::SummaryHead& head = upload.head.head;
  DAYMARK_CHECK(check_date(head));
  DAYMARK_TRY(const std::vector<Byte> before,
              stored(DocumentKind::usage_summary, gpu.chip, head.day));
  if (const auto earlier = billing::parse_upload(before); earlier && !extends(upload, *earlier))
    return refuse(errc::authority_document_old, "usage summary");
  DAYMARK_TRY(const bool is_linked, has_previous(head));
  const auto keep = [&](DocumentKind kind, ByteView body) {
    std::vector<Byte>& kept = accepted_[{kind, gpu.chip, head.day}];
    kept.assign(body.begin(), body.end());
    return Document{kind, gpu.chip, day_subject(head.day), kept, now_};
  };
  return Accepted{{keep(DocumentKind::usage_summary, encoded),
                   keep(DocumentKind::usage_head, upload.encoded_head)},
                  !is_linked};
}

Outcome<std::vector<Document>> stored_summaries(Records& records, const ChipId& gpu,
                                                billing::Day first, billing::Day last) {
  return records.documents_in({DocumentKind::usage_summary, gpu, day_subject(first),
                               day_subject(last), billing::period_days_max});
}

Outcome<StoredDays> stored_days(Records& records, DocumentKind kind, const billing::Member& gpu,
                                const usage::TimeRange& range) {
  const ChipId chip = crypto::chip_id(gpu.key);
  const billing::Day last = billing::day_of(range.end - Millis{1});
  StoredDays out;
  DAYMARK_CHECK(add_days(records,
                         {kind, chip, day_subject(billing::day_of(range.start)), day_subject(last),
                          billing::period_days_max + 2},
                         out));
  if (out.heads.empty() || out.heads.back().head.until < gpu.in_fleet(range).end) {
    DAYMARK_CHECK(add_days(
        records, {kind, chip, day_subject(last + 1), day_subject(billing::day_max), 1}, out));
  }
  return out;
}

}  // namespace daymark::authority::metering
