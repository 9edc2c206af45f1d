#include "daymark/authority/gpus/admissions.h"

#include <algorithm>
#include <utility>

#include "daymark/authority/orders/carried_restrictions.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/sync/chip_hosts.h"
#include "daymark/base/hex.h"
#include "daymark/base/timer.h"
#include "daymark/cbor/items.h"
#include "daymark/order/errors.h"

namespace daymark::authority {

namespace {

/// Both have passed check_admission, for one answer of one chip.
Outcome<void> add_brought(const Admission& brought, Admission& known) {
  if (known.voucher.empty()) known.voucher = brought.voucher;
  if (brought.order_file.empty()) return {};
  if (known.order_file.empty()) {
    known = brought;
    return {};
  }
  DAYMARK_TRY(const order::OrderFile more,
              about(order::parse_order_file(brought.order_file), "enrolment"));
  DAYMARK_TRY(order::OrderFile file, about(order::parse_order_file(known.order_file), "enrolment"));
  if (more.payload != file.payload) return refuse(errc::authority_order_overtaken, "enrolment");
  order::add_signatures(more, file);
  known.order_file = order::print_order_file(file);
  return {};
}

/// Anybody could put the owner's consent in another draft, which would then block the owner's own.
Outcome<void> check_owner_signed(const Admission& admission, const order::Charter& charter) {
  if (admission.order_file.empty()) return {};
  DAYMARK_TRY(const order::OrderFile file,
              about(order::parse_order_file(admission.order_file), "enrolment"));
  DAYMARK_TRY(const tlog::MemberSet signers,
              about(order::verify_signatures(file, charter), "enrolment"));
  const auto owner = charter.party_of(crypto::key_id(charter.owner()->key));
  const bool is_signed = owner && (signers >> *owner & 1U) != 0;
  return is_signed ? Outcome<void>{} : refuse(errc::authority_admission_order, "enrolment");
}

/// If the restrictions have changed since the owner signed, the parties must sign again.
Outcome<void> update_carried(Admission& admission, const CarriedRestrictions& carried) {
  if (!admission.order_file.empty()) {
    DAYMARK_TRY(const auto parsed, parse_file(admission.order_file));
    const Outcome<void> checked = carried.check(parsed->file.content);
    if (checked || checked.error().error.code != errc::authority_order_overtaken) return checked;
    admission.order_file.clear();
  }
  DAYMARK_TRY(admission.carried, carried.for_chip({crypto::chip_id(admission.chip), admission.chip,
                                                   0, admission.model, admission.serial}));
  return {};
}

/// The subject of the host document that names the credential whose request was declined.
constexpr std::string_view declined_subject = "declined";

Outcome<void> write_each(Records& records, std::span<const Document> documents,
                         Outcome<void> (Records::*write)(const Document&)) {
  if (documents.empty()) return {};
  return records.write_together([&](Records& group) -> Outcome<void> {
    for (const Document& one : documents)
      DAYMARK_CHECK((group.*write)(one));
    return {};
  });
}

}  // namespace

bool Admissions::is_over(const Document& request, Millis life) const {
  // Replicas' clocks differ a little.
  return has_elapsed(life, request.received + -hours(1), clock_.now());
}

Outcome<std::optional<Document>> Admissions::find(const ChipId& chip) {
  DAYMARK_TRY(auto documents, records_.documents(DocumentKind::admission, chip));
  return documents.empty() ? std::optional<Document>{} : std::move(documents.front());
}

Outcome<std::string> Admissions::sponsor_of(const ChipId& chip, ByteView helper_key) {
  DAYMARK_TRY(const auto documents, records_.documents(DocumentKind::host, chip));
  for (const Document& one : documents)
    if (equal(one.subject, helper_key)) return std::string(text_of(one.body));
  return std::string();
}

Outcome<void> Admissions::set_host(const ChipId& chip, const std::string& credential) {
  return records_.put_document(
      {DocumentKind::host, chip, {}, cbor::owned(bytes_of(credential)), clock_.now()});
}

/// An enrolled chip stays with its host.
Outcome<void> Admissions::remove(const Document& request) {
  bool is_kept = false;
  if (request.kind == DocumentKind::admission) {
    DAYMARK_TRY(const auto enrolled, records_.chip(request.chip));
    is_kept = enrolled.has_value();
    waiting_.erase(request.chip);
  }
  if (!is_kept) {
    DAYMARK_CHECK(
        records_.remove_document({DocumentKind::host, request.chip, request.subject, {}, {}}));
  }
  if (!is_kept && request.kind == DocumentKind::admission) {
    for (const DocumentKind kind : {DocumentKind::gpu_name, DocumentKind::gate_status})
      DAYMARK_CHECK(records_.remove_document({kind, request.chip, {}, {}, {}}));
  }
  return records_.remove_document(request);
}

Outcome<bool> Admissions::was_enrolled(const ChipId& chip, ByteView answer) {
  DAYMARK_TRY(const std::vector<StoredOrder> orders, records_.stream_after({chip, 0}));
  return std::ranges::any_of(orders, [&](const StoredOrder& stored) {
    if (stored.kind != order::OrderKind::enrol) return false;
    const Result<order::OrderFile> file = order::parse_order_file(stored.file);
    if (!file) return false;
    const Result<order::EnrolContent> content = order::parse_enrol(file->content);
    return content && equal(content->answer, answer);
  });
}

Outcome<bool> Admissions::is_enrolled(const Admission& admission) {
  if (admission.order_file.empty()) return false;
  DAYMARK_TRY(const auto parsed, parse_file(admission.order_file));
  DAYMARK_TRY(const auto stored, records_.order(parsed->order.hash));
  // One that no witness cosigned in time never reaches the chip, so the parties must sign again.
  return stored && (stored->publication || clock_.now() < parsed->order.expires);
}

/// An enrolment that expired, or is for a charter that was amended, gives way to a new one.
Outcome<Admission> Admissions::merged(const Admission& brought,
                                      const std::optional<Admission>& known) {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_CHECK(check_admission(brought, charter, clock_.now()));
  DAYMARK_CHECK(check_owner_signed(brought, charter));
  const bool goes_on = known && known->answer == brought.answer &&
                       check_admission(*known, charter, clock_.now()) &&
                       check_owner_signed(*known, charter);
  if (!goes_on) return brought;
  Admission out = *known;
  if (!out.order_file.empty()) {
    DAYMARK_TRY(const auto carried, CarriedRestrictions::read(records_, orders_, clock_.now()));
    DAYMARK_CHECK(update_carried(out, carried));
  }
  DAYMARK_CHECK(add_brought(brought, out));
  return out;
}

/// A host may post requests for its own chips, and for those that no host has claimed yet.
Outcome<void> Admissions::check_sponsor(const ChipId& chip, const Caller& caller) {
  DAYMARK_TRY(const std::string declined, sponsor_of(chip, bytes_of(declined_subject)));
  if (caller.role == Role::agent && !declined.empty() && declined == caller.grant) {
    return refuse(errc::authority_role_denied, to_hex(chip.view()),
                  "an operator has declined this GPU");
  }
  if (!caller.purpose) return caller.check_chip(chip);
  DAYMARK_TRY(const std::string sponsor, sponsor_of(chip));
  if (sponsor == caller.grant) return {};
  DAYMARK_TRY(const auto enrolled, records_.chip(chip));
  const bool is_new = sponsor.empty() && !enrolled && caller.purpose == Purpose::host;
  return is_new ? Outcome<void>{} : caller.check_chip(chip);
}

/// The requests that still wait. Those that are enrolled, are too old, or answer a charter that is
/// no longer in force are removed.
Outcome<std::vector<Document>> Admissions::open_requests() {
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(auto documents, records_.documents_of_all(DocumentKind::admission));
  std::vector<ChipId> chips;
  std::ranges::transform(documents, std::back_inserter(chips), &Document::chip);
  DAYMARK_TRY(const std::vector<HeldChip> held, records_.chips_among(chips));
  std::set<ChipId> known;
  for (const HeldChip& one : held)
    known.insert(one.chip.chip);
  std::vector<Document> out;
  for (Document& document : documents) {
    DAYMARK_TRY(const Admission admission, about(parse_admission(document.body), "admission"));
    DAYMARK_TRY(const bool done, known.contains(document.chip)
                                     ? was_enrolled(document.chip, admission.answer)
                                     : false);
    if (done || is_over(document, chip_request_life) ||
        answered_charter(admission) != charter.hash) {
      DAYMARK_CHECK(remove(document));
    } else {
      out.push_back(std::move(document));
    }
  }
  return out;
}

Outcome<void> Admissions::count_waiting() {
  if (counted_at_ && !has_elapsed(minutes(1), *counted_at_, clock_.now())) return {};
  DAYMARK_TRY(const std::vector<Document> open, open_requests());
  std::set<ChipId> chips;
  for (const Document& one : open)
    chips.insert(one.chip);
  DAYMARK_TRY(waiting_, sync::hosts_of(records_, chips));
  counted_at_ = clock_.now();
  return {};
}

Outcome<void> Admissions::make_room(const ChipId& chip, const Caller& caller) {
  DAYMARK_CHECK(count_waiting());
  if (waiting_.size() >= waiting_chips_max) return refuse(errc::authority_busy, "admission");
  const std::size_t most = caller.purpose ? host_requests_max : shared_requests_max;
  const auto is_own = [&](const auto& other) { return other.second == caller.grant; };
  if (caller.role == Role::agent &&
      std::cmp_greater_equal(std::ranges::count_if(waiting_, is_own), most))
    return refuse(errc::authority_quota, "admission", std::to_string(most));
  waiting_[chip] = caller.grant;
  return {};
}

Outcome<AdmissionState> Admissions::take(ByteView message, const Caller& caller) {
  DAYMARK_TRY(auto states, take_all({&message, 1}, caller));
  return std::move(states.front());
}

/// Requests that have been checked, and what is left to do for them.
struct Admissions::Group {
  std::vector<Outcome<AdmissionState>> states;
  std::set<ChipId> chips;
  std::vector<Document> writes;
  std::vector<std::pair<std::size_t, Admission>> to_submit;  ///< With their places in `states`.
};

Outcome<std::vector<Outcome<AdmissionState>>> Admissions::take_all(
    std::span<const ByteView> messages, const Caller& caller) {
  Group group;
  for (const ByteView message : messages)
    group.states.push_back(add_to(group, message, caller));
  DAYMARK_CHECK(write_each(records_, group.writes, &Records::put_document));
  DAYMARK_CHECK(enrol(group));
  return std::move(group.states);
}

Outcome<void> Admissions::enrol(Group& group) {
  std::vector<ByteView> files;
  files.reserve(group.to_submit.size());
  for (const auto& [place, admission] : group.to_submit)
    files.emplace_back(admission.order_file);
  DAYMARK_TRY(const auto results, orders_.submit_enrolments(files));
  std::vector<Document> finished;
  for (std::size_t i = 0; i < results.size(); ++i) {
    const auto& [place, admission] = group.to_submit[i];
    Outcome<AdmissionState>& state = group.states[place];
    if (!results[i]) {
      if (results[i].error().error.code != errc::order_quorum)
        state = std::unexpected(results[i].error());
      continue;
    }
    state->enrolled = true;
    waiting_.erase(state->chip);
    DAYMARK_TRY(const bool is_in_stream, was_enrolled(state->chip, admission.answer));
    if (is_in_stream) finished.push_back({DocumentKind::admission, state->chip, {}, {}, {}});
  }
  return write_each(records_, finished, &Records::remove_document);
}

Outcome<AdmissionState> Admissions::add_to(Group& group, ByteView message, const Caller& caller) {
  DAYMARK_TRY(const Admission brought, about(parse_admission(message), "admission"));
  AdmissionState out{crypto::chip_id(brought.chip), false};
  if (!group.chips.insert(out.chip).second)
    return refuse(errc::authority_order_overtaken, "admission", "the group names this GPU twice");
  DAYMARK_CHECK(check_sponsor(out.chip, caller));
  DAYMARK_TRY(out.enrolled, was_enrolled(out.chip, brought.answer));
  if (out.enrolled) return out;
  DAYMARK_TRY(const std::optional<Document> stored, find(out.chip));
  std::optional<Admission> known;
  if (stored) {
    DAYMARK_TRY(known, about(parse_admission(stored->body), "admission"));
  }
  if (known && known->answer == brought.answer) {
    DAYMARK_TRY(out.enrolled, is_enrolled(*known));
    if (out.enrolled) return out;
  }
  DAYMARK_TRY(const Admission next, merged(brought, known));
  if (!stored) DAYMARK_CHECK(make_room(out.chip, caller));
  if (known == next && !has_elapsed(hours(1), stored->received, clock_.now())) return out;
  if (!stored && caller.role == Role::agent) {
    group.writes.push_back(
        {DocumentKind::host, out.chip, {}, cbor::owned(bytes_of(caller.grant)), clock_.now()});
  }
  group.writes.push_back(
      {DocumentKind::admission, out.chip, {}, print_admission(next), clock_.now()});
  if (!next.order_file.empty()) group.to_submit.emplace_back(group.states.size(), next);
  return out;
}

Outcome<std::vector<Admission>> Admissions::waiting() {
  DAYMARK_TRY(const std::vector<Document> documents, open_requests());
  std::vector<Admission> out;
  if (documents.empty()) return out;
  DAYMARK_TRY(const auto carried, CarriedRestrictions::read(records_, orders_, clock_.now()));
  for (const Document& document : documents) {
    DAYMARK_TRY(Admission admission, about(parse_admission(document.body), "admission"));
    DAYMARK_TRY(const bool done, is_enrolled(admission));
    if (done) continue;
    DAYMARK_CHECK(update_carried(admission, carried));
    out.push_back(std::move(admission));
  }
  return out;
}

Outcome<void> Admissions::decline_chip(const ChipId& chip) {
  DAYMARK_TRY(const std::optional<Document> stored, find(chip));
  if (!stored) return refuse(errc::authority_not_found, "admission");
  // A host repeats its request every few seconds, and `fleet admit --all` would sign it.
  DAYMARK_TRY(const std::string sponsor, sponsor_of(chip));
  DAYMARK_CHECK(
      records_.put_document({DocumentKind::host, chip, cbor::owned(bytes_of(declined_subject)),
                             cbor::owned(bytes_of(sponsor)), clock_.now()}));
  return remove(*stored);
}

/// Any of the fleet's charters counts, because chips may still have an earlier one.
bool Admissions::is_named(ByteView announcement) const {
  const Result<Helper> helper = open_helper(announcement);
  return helper && std::ranges::any_of(orders_.charters().links(), [&](const CharterLink* link) {
           const Result<order::Charter> charter = order::parse_charter(link->charter.encoded);
           return charter && is_named_by(*charter, *helper);
         });
}

/// A machine may announce one witness, mirror or beacon, or one of each if its token says so. Only
/// those that no charter names yet count towards the limit.
Outcome<void> Admissions::make_room_for_helper(const Caller& caller, HelperKind kind) {
  constexpr std::size_t shared_most = 16;
  DAYMARK_TRY(const auto kept, records_.documents(DocumentKind::helper, {}));
  std::size_t all = 0;
  std::size_t own = 0;
  for (const Document& one : kept) {
    const bool waits = !is_named(one.body);
    if (waits && is_over(one, helper_request_life)) {
      DAYMARK_CHECK(remove(one));
      continue;
    }
    DAYMARK_TRY(const std::string sponsor, sponsor_of({}, one.subject));
    ++all;
    const Result<Helper> known = open_helper(one.body);
    if (caller.purpose == Purpose::services && known && known->kind != kind) continue;
    // A token invites one helper, also after that one was admitted.
    const bool invites = caller.purpose.value_or(Purpose::host) != Purpose::host;
    own += (waits || invites) && sponsor == caller.grant ? 1U : 0U;
  }
  if (all >= joining_max) return refuse(errc::authority_busy, "helper");
  const std::size_t most = caller.chip ? 1 : shared_most;
  const bool is_full = caller.role == Role::agent && own >= most;
  return is_full ? refuse(errc::authority_quota, "helper", std::to_string(most)) : Outcome<void>{};
}

Outcome<Helper> Admissions::take_helper(ByteView message, const Caller& caller) {
  DAYMARK_TRY(Helper helper, about(open_helper(message), "helper"));
  DAYMARK_TRY(const auto kept, records_.documents(DocumentKind::helper, {}));
  const std::vector<Byte> key = cbor::owned(helper.key.bytes);
  const UnixMillis now = clock_.now();
  const auto same = std::ranges::find(kept, key, &Document::subject);
  if (same != kept.end()) {
    DAYMARK_TRY(Helper before, about(open_helper(same->body), "helper"));
    DAYMARK_TRY(const std::string sponsor, sponsor_of({}, key));
    // Every host can read announcements, and could replay one that had a date in the future.
    const bool may_be_replay = caller.role == Role::agent && sponsor != caller.grant &&
                               has_elapsed(minutes(5), helper.said + -minutes(1), now);
    if (may_be_replay || !supersedes(helper, before, now)) {
      return before;
    }
  } else {
    if (!is_named(message)) DAYMARK_CHECK(make_room_for_helper(caller, helper.kind));
    DAYMARK_CHECK(records_.put_document(
        {DocumentKind::host, {}, key, cbor::owned(bytes_of(caller.grant)), now}));
  }
  DAYMARK_CHECK(records_.put_document({DocumentKind::helper, {}, key, cbor::owned(message), now}));
  return helper;
}

Outcome<std::vector<std::vector<Byte>>> Admissions::helpers() {
  DAYMARK_TRY(auto kept, records_.documents(DocumentKind::helper, {}));
  std::vector<std::vector<Byte>> out;
  for (Document& one : kept) {
    const bool is_listed = !is_over(one, helper_request_life) || is_named(one.body);
    if (is_listed) out.push_back(std::move(one.body));
  }
  return out;
}

Outcome<void> Admissions::decline_helper(const crypto::PublicKey& key) {
  DAYMARK_TRY(const auto kept, records_.documents(DocumentKind::helper, {}));
  const auto same = std::ranges::find(kept, cbor::owned(key.bytes), &Document::subject);
  const bool waits = same != kept.end() && !is_named(same->body);
  return waits ? remove(*same) : refuse(errc::authority_not_found, "helper");
}

}  // namespace daymark::authority
