#include "daymark/authority/licences/issue_desk.h"

#include <algorithm>
#include <utility>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/timer.h"
#include "daymark/order/errors.h"

namespace daymark::authority {

namespace {

/// Less than the time in which a drafted batch may enter the log.
constexpr Millis draft_lasts = hours(20);
/// In a large fleet no second passes without a request. After an outage, its hosts need about half
/// a minute to reconnect, and each batch before that only slows them down.
constexpr int looks_waited_max = 45;
/// After an outage, hosts return one by one as their retries fall due, and many have no licence.
constexpr Millis recovery_time = minutes(10);
constexpr Millis recovery_interval = seconds(5);

}  // namespace

std::unique_lock<std::mutex> IssueDesk::lock_chips() {
  return renewals_ == nullptr ? std::unique_lock<std::mutex>() : renewals_->lock_chips();
}

Outcome<IssueDesk::Demand> IssueDesk::demand() {
  std::optional<std::uint64_t> shared;
  if (renewals_ != nullptr) {
    DAYMARK_TRY(shared, renewals_->taken_by_all());
  }
  const auto lock = lock_chips();
  Demand out{shared.value_or(0), chips_.size()};
  for (std::size_t slot = 0; !shared && slot < chips_.size(); ++slot) {
    const IndexedChip& chip = *chips_.at(slot);
    if (chip.has_asked()) out.requests += 1 + chip.newest.counter;
  }
  return out;
}

/// Returns whether requests have arrived since the last look.
bool IssueDesk::note_arrivals(std::uint64_t requests, Millis every) {
  if (std::exchange(seen_, requests) == requests) return false;
  const UnixMillis now = clock_.now();
  if (has_elapsed(every + every, std::exchange(arrived_at_, now), now)) resumed_at_ = now;
  return true;
}

bool IssueDesk::is_due(const Demand& now, Millis every) const {
  const auto has_passed = [this](Millis span) {
    return has_elapsed(span, drafted_at_, clock_.now());
  };
  const bool has_requests = now.requests != drafted_for_;
  const bool has_new_chips = now.chips != drafted_chips_;
  if (open_) {
    // Signers may take their time; a draft that none finished must not keep chips waiting for ever.
    if (has_passed(draft_lasts) || is_incomplete_) return true;
    return has_requests && !gathering_ && has_passed(every);
  }
  if (!has_requests) {
    // A chip that was off until its licence had ended still holds the same request.
    const Result<order::Charter> charter = orders_.charter();
    return now.requests != 0 && charter && has_passed(std::max(every, charter->bounds.renewal));
  }
  // The interval grows, because a denied GPU asks again after every batch.
  const Millis interval =
      std::max(recovery_interval, Millis{(drafted_at_ - resumed_at_).value / 8});
  const bool recovers =
      !has_elapsed(recovery_time, resumed_at_, drafted_at_) && !has_passed(recovery_time);
  return has_new_chips || hurry_ == Hurry::next_request || has_passed(every) ||
         (recovers && has_passed(interval));
}

/// Signers and monitors expect a leaf for every logged enrolment that was issued before the batch.
Outcome<void> IssueDesk::note_enrolments() {
  const std::optional<UnixMillis> earliest = orders_.take_earliest_enrolment();
  if (!earliest || !open_) return {};
  DAYMARK_TRY(const auto draft, parse_file(open_->order_file));
  is_incomplete_ = is_incomplete_ || *earliest < draft->order.issued;
  return {};
}

/// A chip that was just enrolled may send its first request a moment after a draft.
bool IssueDesk::misses_new_chip() {
  const auto lock = lock_chips();
  for (std::size_t slot = drafted_chips_; slot < chips_.size(); ++slot) {
    if (!chips_.at(slot)->has_asked()) return true;
  }
  return false;
}

Outcome<bool> IssueDesk::look(std::string_view terms, Millis every) {
  return look_with([&] { return batches_.draft(terms); }, terms, every);
}

Outcome<bool> IssueDesk::look_with(const Drafter& draft, std::string_view terms, Millis every) {
  DAYMARK_CHECK(note_enrolments());
  DAYMARK_TRY(const Demand asked, demand());
  const bool arriving = note_arrivals(asked.requests, every);
  const bool is_urgent = terms != drafted_terms_ || hurry_ == Hurry::now;
  if ((!is_urgent || asked.requests == 0) && !is_due(asked, every)) return false;
  if (arriving && waited_++ < looks_waited_max) return false;
  // After a failure the next call does not wait again, so it reports the same error.
  waited_ = looks_waited_max;
  const std::uint64_t progress = progress_;
  const UnixMillis begun = clock_.now();
  const bool expects_request = hurry_ == Hurry::now || misses_new_chip();
  DAYMARK_TRY(BatchDraft drafted, draft());
  if (progress != progress_) return false;
  waited_ = 0;
  drafted_at_ = begun;
  waiting_since_ = open_ ? std::min(waiting_since_, drafted_at_) : drafted_at_;
  open_ = std::move(drafted);
  is_incomplete_ = false;
  drafted_terms_ = terms;
  hurry_ = expects_request ? Hurry::next_request : Hurry::none;
  drafted_chips_ = asked.chips;
  drafted_for_ = asked.requests;
  gathering_ = false;
  return true;
}

void IssueDesk::forget() {
  ++progress_;
  open_.reset();
  refusals_.clear();
  drafted_at_ = {};
  drafted_chips_ = 0;
  drafted_for_ = 0;
}

Outcome<GatheredSignatures> IssueDesk::add(ByteView file) {
  DAYMARK_TRY(const order::OrderFile brought, about(order::parse_order_file(file), "draft"));
  if (!issued_.empty() && brought.payload == issued_) {
    DAYMARK_TRY(const Acceptance again, orders_.submit(file));
    return GatheredSignatures{brought.signatures.size(), again};
  }
  if (!open_) return refuse(errc::authority_not_found, "draft");
  DAYMARK_TRY(order::OrderFile known, about(order::parse_order_file(open_->order_file), "draft"));
  if (brought.payload != known.payload) return refuse(errc::authority_not_found, "draft");
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  DAYMARK_TRY(const tlog::MemberSet signers,
              about(order::verify_signatures(brought, charter), "draft"));
  forget_refusals(charter, signers);
  order::add_signatures(brought, known);
  open_->order_file = order::print_order_file(known);
  GatheredSignatures out{known.signatures.size(), std::nullopt};
  if (known.signatures.empty()) return out;
  gathering_ = true;
  ++progress_;
  Outcome<Acceptance> accepted = orders_.submit(open_->order_file);
  if (!accepted && accepted.error().error.code == errc::order_quorum) return out;
  if (!accepted) return std::unexpected(accepted.error());
  out.accepted = *std::move(accepted);
  issued_ = known.payload;
  open_.reset();
  refusals_.clear();
  return out;
}

std::optional<UnixMillis> IssueDesk::waiting_since() const {
  return open_ ? std::optional(waiting_since_) : std::nullopt;
}

Outcome<void> IssueDesk::note_refusal(const Digest& root, const std::string& party,
                                      std::string reason) {
  if (!open_ || open_->content.root != root) return refuse(errc::authority_not_found, "draft");
  DAYMARK_TRY(const order::Charter charter, about(orders_.charter(), "charter"));
  const auto is_named = [&](const order::Party& known) { return known.name == party; };
  if (std::ranges::none_of(charter.party_list(), is_named)) {
    return refuse(errc::order_signer_unknown, "party");
  }
  refusals_[party] = std::move(reason);
  return {};
}

void IssueDesk::forget_refusals(const order::Charter& charter, tlog::MemberSet signers) {
  const auto parties = charter.party_list();
  for (std::size_t i = 0; i < parties.size(); ++i) {
    if ((signers >> i & 1U) != 0) refusals_.erase(std::string(parties[i].name));
  }
}

}  // namespace daymark::authority
