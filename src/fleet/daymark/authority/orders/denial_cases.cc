#include "daymark/authority/orders/denial_cases.h"

#include <algorithm>
#include <ranges>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/errors.h"
#include "daymark/order/signed_file_internal.h"

namespace daymark::authority {

namespace {

constexpr Millis case_clock_tolerance = minutes(5);

std::unexpected<Failure> case_conflict(const ChipId& chip, std::string detail) {
  return refuse(errc::usage_wrong, to_hex(chip.view()), std::move(detail));
}

Outcome<void> check_new_notice(const order::FindingNotice& notice, const order::Charter& charter,
                               UnixMillis now) {
  if (notice.fleet != charter.fleet) return refuse(errc::order_charter, "notice");
  const bool is_fair = notice.issued <= now + case_clock_tolerance &&
                       notice.answer_until >= notice.issued + charter.bounds.notice &&
                       notice.answer_until + case_clock_tolerance >= now + charter.bounds.notice;
  if (!is_fair) return refuse(errc::finding_times, "notice");
  const std::optional<Millis> longest = longest_answer_time(charter);
  if (!longest || notice.answer_until <= notice.issued + *longest) return {};
  return refuse(errc::usage_wrong, "notice",
                "The deadline for an answer must be within " + to_words(*longest) + ".");
}

/// Verifies everything about a finding that can be verified before it has its quorum.
Outcome<bool> has_finding_quorum(const order::FindingFile& file, const order::Charter& charter) {
  const auto verified = order::verify_finding(file, charter);
  if (verified) return true;
  if (verified.error().code != errc::order_quorum || file.signatures.empty()) {
    return std::unexpected(Failure(verified.error(), "finding"));
  }
  DAYMARK_TRY(const order::Finding finding, about(order::read_finding(file), "finding"));
  const order::Decision& decision = finding.decision;
  const bool is_fair = decision.decided >= finding.notice.issued &&
                       decision.appeal_until >= decision.decided + charter.bounds.appeal;
  if (!is_fair) return refuse(errc::finding_times, "finding");
  return false;
}

}  // namespace

Outcome<DenialCase> DenialCases::read(const Document& document) {
  DAYMARK_TRY(DenialCase out, about(parse_case(document.body), "denial"));
  out.opened_by = text_of(document.subject);
  if (!out.finding) return out;
  DAYMARK_TRY(const order::Finding finding, about(order::read_finding(*out.finding), "denial"));
  DAYMARK_TRY(const auto logged, records_.finding(finding.hash));
  if (!logged) return out;
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(out.finding, about(order::parse_finding_file(logged->file), "denial"));
  const bool is_valid =
      orders_.is_third_edition() || order::prove_finding(*out.finding, logged->proof, charter);
  out.state = is_valid ? CaseState::denied : CaseState::superseded;
  return out;
}

/// Under the third edition, a stored case ends when its finding is logged or can't be any more.
bool DenialCases::is_over(const DenialCase& one) const {
  if (!orders_.is_third_edition()) return false;
  if (one.state == CaseState::denied) return true;
  const UnixMillis now = orders_.now();
  if (!one.finding) {
    const auto notice = order::parse_notice(one.notice.notice);
    return !notice || now >= notice->answer_until + case_patience;
  }
  const auto finding = order::read_finding(*one.finding);
  if (!finding) return true;
  const order::Decision& decision = finding->decision;
  return !order::is_logged_in_time(decision.decided, now) || now >= decision.appeal_until ||
         decision.decided <= orders_.findings_until(one.chip);
}

/// Adds a case for each standing denial whose finding names the GPU, the newest first.
Outcome<void> DenialCases::add_logged(const ChipId& chip, std::vector<DenialCase>& out) {
  DAYMARK_TRY(const auto standing, orders_.restrictions_on(chip));
  for (const LoggedRestriction& one : std::views::reverse(standing)) {
    if (one.restriction.kind != order::RestrictionKind::chip_denial) continue;
    DAYMARK_TRY(const auto logged, records_.finding(one.restriction.hash));
    if (!logged) continue;
    DAYMARK_TRY(order::FindingFile file, about(order::parse_finding_file(logged->file), "denial"));
    DAYMARK_TRY(const order::Finding finding, about(order::read_finding(file), "denial"));
    if (finding.notice.chip != chip) continue;
    out.push_back(
        {chip, {order::write_notice(finding.notice), {}}, std::move(file), CaseState::denied});
  }
  return {};
}

Outcome<DenialCase> DenialCases::store(const DenialCase& one, UnixMillis now) {
  DAYMARK_CHECK(records_.put_document({DocumentKind::denial,
                                       one.chip,
                                       {one.opened_by.begin(), one.opened_by.end()},
                                       print_case(one),
                                       now}));
  return one;
}

Outcome<std::vector<DenialCase>> DenialCases::of(const ChipId& chip) {
  std::vector<DenialCase> out;
  if (orders_.is_third_edition()) DAYMARK_CHECK(add_logged(chip, out));
  DAYMARK_TRY(const auto documents, records_.documents(DocumentKind::denial, chip));
  for (const Document& document : documents) {
    DAYMARK_TRY(DenialCase one, read(document));
    if (!is_over(one)) out.push_back(std::move(one));
  }
  std::ranges::stable_sort(out, std::greater{}, &DenialCase::state);
  return out;
}

Outcome<std::optional<DenialCase>> DenialCases::find(const ChipId& chip,
                                                     const std::optional<Digest>& id) {
  DAYMARK_TRY(std::vector<DenialCase> cases, of(chip));
  for (DenialCase& one : cases)
    if (!id || id_of(one) == *id) return std::move(one);
  return std::nullopt;
}

Outcome<std::vector<DenialCase>> DenialCases::all() {
  DAYMARK_TRY(const auto documents, records_.documents_of_all(DocumentKind::denial));
  std::vector<ChipId> chips;
  std::ranges::transform(documents, std::back_inserter(chips), &Document::chip);
  if (orders_.is_third_edition()) {
    DAYMARK_TRY(const std::set<ChipId> restricted, orders_.restricted_chips());
    chips.insert(chips.end(), restricted.begin(), restricted.end());
  }
  std::set<ChipId> seen;
  std::vector<DenialCase> out;
  for (const ChipId& chip : chips) {
    if (!seen.insert(chip).second) continue;
    DAYMARK_TRY(const auto record, records_.chip(chip));
    if (!record || record->released) continue;
    DAYMARK_TRY(std::vector<DenialCase> cases, of(chip));
    std::ranges::move(cases, std::back_inserter(out));
  }
  return out;
}

Outcome<DenialCase> DenialCases::take_notice(const order::NoticeFile& file,
                                             const std::string& party, UnixMillis now) {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(const order::FindingNotice notice, about(order::parse_notice(file.notice), "notice"));
  if (order::is_metering_only(charter))
    return refuse(errc::order_kind_forbidden, "denial", "this fleet only meters");
  if (!notice.chip) return refuse(errc::finding_chip, "notice");
  DAYMARK_TRY(const auto record, records_.chip(*notice.chip));
  if (!record || record->released) return refuse(errc::authority_chip_unknown, "notice");
  DAYMARK_CHECK(about(verified_answer(file, charter), "notice"));
  DAYMARK_TRY(std::vector<DenialCase> cases, of(*notice.chip));
  std::erase_if(cases, [](const DenialCase& one) { return one.state == CaseState::superseded; });
  const auto open = std::ranges::find(cases, order::notice_hash(file.notice), id_of);
  if (open == cases.end()) {
    const std::string opened_by = orders_.is_third_edition() ? party : "";
    if (std::ranges::count(cases, opened_by, &DenialCase::opened_by) != 0) {
      return case_conflict(*notice.chip,
                           opened_by.empty()
                               ? "This GPU already has a case."
                               : "This party already has an open case against this GPU.");
    }
    DAYMARK_CHECK(check_new_notice(notice, charter, now));
    return store({*notice.chip, file, {}, CaseState::notice, opened_by}, now);
  }
  const bool is_from_log = orders_.is_third_edition() && open->state == CaseState::denied;
  if (is_from_log || file.answer.empty() || file.answer == open->notice.answer) return *open;
  if (open->finding || !open->notice.answer.empty()) {
    return case_conflict(open->chip, "The case has already been answered or decided.");
  }
  return store({open->chip, file, {}, CaseState::notice, open->opened_by}, now);
}

Outcome<void> DenialCases::check_new_decision(const DenialCase& open, const order::Finding& finding,
                                              UnixMillis now) {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  if (!finding.decision.denies) return refuse(errc::finding_dismissed, "finding");
  DAYMARK_TRY(const auto answer, about(verified_answer(open.notice, charter), "notice"));
  if (finding.answer != answer) {
    return case_conflict(open.chip, "The decision does not contain the owner's answer.");
  }
  if (!answer && std::min(now, finding.decision.decided) < finding.notice.answer_until) {
    return refuse(errc::finding_early, "finding");
  }
  // Otherwise one party could bring back a denial that the operator has ended.
  DAYMARK_TRY(const auto logged, records_.finding(finding.hash));
  if (!logged) return {};
  return case_conflict(open.chip, "This finding belongs to an earlier case.");
}

Outcome<DenialCase> DenialCases::take_finding(const order::FindingFile& file, FindingDesk& desk,
                                              UnixMillis now) {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(const order::Finding finding, about(order::read_finding(file), "finding"));
  if (!finding.notice.chip) return refuse(errc::finding_chip, "finding");
  DAYMARK_CHECK(has_finding_quorum(file, charter));
  DAYMARK_TRY(auto open,
              find(*finding.notice.chip, order::notice_hash(order::write_notice(finding.notice))));
  if (!open) {
    return case_conflict(*finding.notice.chip, "The finding does not decide an open case.");
  }
  if (!open->finding) {
    DAYMARK_CHECK(check_new_decision(*open, finding, now));
    open->finding = file;
    open->state = CaseState::decided;
  }
  if (open->finding->payload != file.payload) {
    return case_conflict(open->chip, "The case already has another decision.");
  }
  if (open->state != CaseState::decided) return *open;
  for (const order::FileSignature& signature : file.signatures) {
    if (order::internal::check_room(*open->finding, charter, signature.key)) {
      open->finding->signatures.push_back(signature);
    }
  }
  DAYMARK_TRY(const bool is_complete, has_finding_quorum(*open->finding, charter));
  DAYMARK_CHECK(store(*open, now));
  if (!is_complete) return *open;
  DAYMARK_CHECK(desk.submit(order::print_finding_file(*open->finding)));
  open->state = CaseState::denied;
  return *open;
}

Outcome<bool> DenialCases::remove(const ChipId& chip) {
  DAYMARK_TRY(const auto documents, records_.documents(DocumentKind::denial, chip));
  bool has_removed = false;
  for (const Document& document : documents) {
    DAYMARK_TRY(const DenialCase one, read(document));
    if (is_over(one)) continue;
    DAYMARK_CHECK(records_.remove_document(document));
    has_removed = true;
  }
  return has_removed;
}

Outcome<DenialTerms> DenialCases::terms_of(const Digest& finding) {
  DAYMARK_TRY(const auto logged, records_.finding(finding));
  if (!logged) return refuse(errc::authority_finding_unknown, to_hex(finding));
  DAYMARK_TRY(const order::FindingFile file,
              about(order::parse_finding_file(logged->file), "denial"));
  DAYMARK_TRY(const order::Finding read, about(order::read_finding(file), "denial"));
  return terms_of_finding(read);
}

/// The licences return one notice period before a denial ends, so that the GPU has one by then. A
/// GPU whose enrolment carried a denial holds it for certain, and gets licences throughout.
Outcome<std::map<ChipId, DenialTerms>> DenialCases::active_by_log() {
  DAYMARK_CHECK(orders_.refresh_denials());
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  const auto withholds = [&](const LoggedRestriction& one) {
    return one.restriction.is_denial() && one.logged != LogPlace{} &&
           orders_.now() + charter.bounds.notice < one.restriction.until;
  };
  DAYMARK_TRY(std::set<ChipId> chips, orders_.restricted_chips());
  DAYMARK_TRY(const auto of_fleet, orders_.restrictions_on(std::nullopt));
  if (std::ranges::any_of(of_fleet, withholds)) {
    DAYMARK_TRY(const std::vector<ChipRecord> all, records_.chips());
    std::ranges::transform(all, std::inserter(chips, chips.end()), &ChipRecord::chip);
  }
  std::map<ChipId, DenialTerms> out;
  for (const ChipId& chip : chips) {
    DAYMARK_TRY(const auto standing, orders_.restrictions_on(chip));
    const auto newest = std::ranges::find_if(standing.rbegin(), standing.rend(), withholds);
    if (newest == standing.rend()) continue;
    DAYMARK_TRY(out[chip], terms_of(newest->restriction.hash));
  }
  return out;
}

Outcome<std::map<ChipId, DenialTerms>> DenialCases::active() {
  if (orders_.is_third_edition()) return active_by_log();
  DAYMARK_TRY(const std::vector<DenialCase> cases, all());
  std::map<ChipId, DenialTerms> out;
  for (const DenialCase& one : cases) {
    if (auto terms = denial_terms_of(one)) out.emplace(one.chip, *std::move(terms));
  }
  return out;
}

}  // namespace daymark::authority
