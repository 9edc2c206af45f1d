#include "daymark/entitlement/model.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

namespace daymark::entitlement {
namespace {

/// Whether the value `a` permits everything that `b` does.
bool covers(Term term, std::uint64_t a, std::uint64_t b) {
  switch (term) {
    case Term::cluster:
    case Term::link: return a >= b;
    case Term::licence_required:
    case Term::level: return a <= b;
    case Term::job_classes: return (a & b) == b;
    case Term::programs:
    case Term::geofence: return a == 0 || a == b;
  }
  std::unreachable();
}

bool covers(const Terms& a, const Terms& b) {
  return std::ranges::all_of(all_terms, [&](Term term) { return covers(term, a[term], b[term]); });
}

std::int64_t signed_amount(TeraOps amount) {
  return static_cast<std::int64_t>(std::min<std::uint64_t>(amount.value, never.value));
}

/// Something that holds from `start` until `end`.
template <class What>
struct Period {
  What what{};
  UnixMillis start;
  UnixMillis end = never;
};

/// What a licence lets a GPU have left. It exceeds the allowance only if the GPU saved more than
/// that under an earlier edition.
struct Cap {
  std::int64_t most_left = 0;
  std::uint64_t allowance = 0;

  friend bool operator==(const Cap&, const Cap&) = default;
};

/// One GPU, moved forward from event to event. Section numbers refer to docs/spec/protocol.md.
class ModelGpu {
 public:
  explicit ModelGpu(const History& history) : rules_(history.rules), history_(history) {}

  /// Moves to `limit`, or to an earlier time at which something may change.
  UnixMillis advance(UnixMillis limit) {
    const UnixMillis next = std::max(now_, std::min(limit, next_change()));
    if (spends_grace()) grace_ = std::max(Millis{}, grace_ - (next - now_));
    now_ = next;
    settle();
    for (; has_event() && history_.events[taken_].received <= now_; ++taken_) {
      const Event& event = history_.events[taken_];
      std::visit([&](const auto& what) { take(what, event); }, event.what);
      settle();
    }
    return now_;
  }

  [[nodiscard]] Step step() const { return {now_, entitlement(), balance_}; }

 private:
  [[nodiscard]] Entitlement entitlement() const {
    Entitlement out;
    out.state = is_released_ ? State::released : state_by_licence();
    out.cause = is_released_ ? Cause::release : breach();
    if (is_released_) return out;
    if (serving_) out.orders.insert(suspensions_.at(serving_->what).what.id);
    if (policy_) out.orders.insert(policy_->what.id);
    if (is_denied()) out.state = State::lapsed, out.cause = Cause::denial;
    if (serving_) out.state = State::suspended, out.cause = Cause::suspension;
    if (!requires_licence() || !out.may_work()) return out;
    // §4.2: silence lifts the terms of the licence, but not the policy.
    if (out.state != State::observing) {
      out.terms = terms_;
      if (rules_.edition < 3) out.allowance_added = caps_.back().what.allowance;
      if (rules_.edition >= 3) out.allowance_cap = largest_cap(&Cap::allowance);
    }
    if (out.terms[Term::programs] != 0 && announced_.contains(Term::programs)) {
      for (const auto& list : announced_.at(Term::programs))
        out.added_lists.insert(list.what);
      out.added_lists.erase(terms_[Term::programs]);
    }
    if (policy_) {
      out.policy_programs = policy_->what.programs;
      out.terms[Term::level] = std::max(out.terms[Term::level], policy_->what.level);
    }
    return out;
  }

  /// §4.2: a breach leads to grace and then to a stop, which ends by itself or is waived.
  [[nodiscard]] State state_by_licence() const {
    if (!requires_licence()) return State::observing;
    if (breach() == Cause::none) return State::licensed;
    if (!lapsed_since_) return State::grace;
    const bool is_overdrawn = balance_ <= 0 && now_ < licence_->end;  // §12.4
    const bool is_withheld = rules_.edition < 3 && denied_from_ && *denied_from_ <= now_;
    const bool is_waived =
        rules_.silence.action == order::OnSilence::observe && !is_overdrawn && !is_withheld;
    if (!is_waived && now_ < *lapsed_since_ + rules_.silence.lapsed_longest) return State::lapsed;
    // §14.3: the other terms outlive the stop, as they do during grace.
    return rules_.edition >= 3 && now_ < end_of_silence() ? State::grace : State::observing;
  }

  /// Why the licence does not count now (§5, §9.5, §12.4).
  [[nodiscard]] Cause breach() const {
    if (!requires_licence()) return Cause::no_licence;
    if (!circumstances_.knows_time) return Cause::no_time;
    if (now_ < licence_->start) return Cause::licence_not_begun;
    if (now_ >= licence_->end) return Cause::licence_ended;
    if (balance_ <= 0) return Cause::allowance_used;
    return meets_geofence() ? Cause::none : Cause::geofence;
  }

  // Licences

  void take(const Licence& licence, const Event& event) {
    if (licence.allowance.value == 0 || licence.terms[Term::cluster] == 0) return;  // void (§12.3)
    heard_ = event.logged;
    denied_from_.reset();
    prolong(licence, event.logged);
    if (balance_ > 0) ran_out_.reset();
    if (balance_ > 0 && meets_geofence()) {  // §5, §12.4
      const bool is_doubled = rules_.silence.action == order::OnSilence::extended_grace;
      grace_ = rules_.bounds.grace + (is_doubled ? rules_.bounds.grace : Millis{});
    }
    Terms terms = licence.terms;
    terms[Term::licence_required] = 1;
    const UnixMillis start = std::max(event.logged + rules_.bounds.notice, licence.not_before);
    if (rules_.edition < 3) return announce_together(terms, start);
    for (const Term term : all_terms)
      announce(term, terms[term], start);
  }

  /// §2.4: a licence adds its allowance for the time by which it prolongs the one before.
  void prolong(const Licence& licence, UnixMillis logged) {
    if (!licence_ || licence_->end <= std::min(now_, licence.not_before)) {
      licence_ = {{}, licence.not_before, licence.not_before};
      balance_ = std::min<std::int64_t>(balance_, 0);  // Only an overdraft outlives a licence.
    }
    const Millis added = licence.not_after - std::max(licence_->end, licence.not_before);
    const long double share = static_cast<long double>(std::max(added, Millis{}).value) /
                              (licence.not_after - licence.not_before).value;
    balance_ =
        add_saturating(balance_, std::llround(std::ceil(share * signed_amount(licence.allowance))));
    licence_->end = std::max(licence_->end, licence.not_after);
    // §14.1: an allowance is the cap until its licence has ended and the next one has had notice.
    if (!caps_.empty()) {
      Period<Cap> last = caps_.back();
      last.end = std::max(last_not_after_, logged + rules_.bounds.notice);
      caps_.pop_back();
      // An equal cap that ends no later adds nothing, and hourly licences would keep hundreds.
      std::erase_if(caps_,
                    [&](const auto& cap) { return cap.what == last.what && cap.end <= last.end; });
      caps_.push_back(last);
    }
    caps_.push_back({{signed_amount(licence.allowance), licence.allowance.value}, now_});
    last_not_after_ = licence.not_after;
  }

  /// §14.2: each term has its own notice.
  void announce(Term term, std::uint64_t value, UnixMillis start) {
    auto& waiting = announced_[term];
    const auto replaced = std::ranges::find_if(
        waiting, [&](const auto& old) { return covers(term, value, old.what); });
    if (covers(term, value, terms_[term])) {
      terms_[term] = value;
      waiting.clear();
    } else if (replaced != waiting.end()) {
      replaced->what = value;
      waiting.erase(replaced + 1, waiting.end());
    } else {
      waiting.resize(!waiting.empty() && covers(term, waiting.front().what, value) ? 1 : 0);
      waiting.push_back({value, start});
    }
  }

  /// §2.4, before the third edition: all terms wait together, and only wider ones replace them.
  void announce_together(const Terms& terms, UnixMillis start) {
    Terms waiting = terms_;
    for (const auto& [term, values] : announced_) {
      if (!values.empty()) waiting[term] = values.front().what, start = values.front().start;
    }
    if (covers(terms, terms_)) {
      terms_ = terms;
      announced_.clear();
    } else if (waiting == terms_ || covers(terms, waiting)) {
      for (const Term term : all_terms)
        announced_[term] = {{terms[term], start}};
    }
  }

  void take(const Denial& /*denial*/, const Event& event) {
    heard_ = event.logged;
    // §4.2: before the third edition, a denial only keeps `observe` from waiving the stop.
    denied_from_ = denied_from_.value_or(event.logged + rules_.bounds.notice);
  }

  void take(const Finding& finding, const Event& event) {  // §14.5
    if (event.issued <= findings_until_) return;
    findings_until_ = event.issued;
    const UnixMillis start = start_of(event);
    denials_[event.issued] = {finding.id, start, start + rules_.silence.lapsed_longest};
  }

  void take(const Restoration& /*restoration*/, const Event& event) {
    findings_until_ = std::max(findings_until_, event.issued);
    denials_.erase(denials_.begin(), denials_.upper_bound(event.issued));
  }

  void take(const Work& work, const Event& /*event*/) {
    const State state = entitlement().state;
    if (!requires_licence() || state == State::observing) return;
    // §14.3: running out of allowance does not postpone a stop for another breach.
    const bool is_waived = state == State::grace && lapsed_since_ && balance_ > 0;
    const long double overdraft = static_cast<long double>(history_.peak_per_second.value) *
                                  rules_.bounds.grace.value / 1000;  // §12.4
    balance_ = std::max(add_saturating(balance_, -signed_amount(work.used)),
                        -static_cast<std::int64_t>(overdraft));
    if (balance_ <= 0 && (state == State::licensed || is_waived)) ran_out_ = now_;
  }

  void take(const EmergencyGrant& grant, const Event& /*event*/) {  // §3.4
    if (!serving_ && !is_denied()) grace_ = grace_ + grant.grace;
  }

  void take(const Circumstances& circumstances, const Event& /*event*/) {
    circumstances_ = circumstances;
  }

  // Orders

  /// §2.6
  [[nodiscard]] UnixMillis start_of(const Event& event) const {
    return std::max(event.not_before, std::max(event.logged, event.issued) + rules_.bounds.notice);
  }

  void take(const Suspension& suspension, const Event& event) {
    const Scope scope = suspension.scope;
    if (event.issued < suspension_issued_[scope]) return;  // §2.2
    suspension_issued_[scope] = event.issued;
    if (serving_ && serving_->what == scope) stop_serving();  // §2.2: it ends the one before.
    suspensions_[scope] = {suspension, start_of(event), suspension.until};
    suspension_logged_[scope] = event.logged;
    for (const Period<Scope>& served : served_)
      give_notice(scope, served);
    lift_suspensions();
  }

  /// §2.5: the notice period of one suspension can't run during another.
  void give_notice(Scope scope, const Period<Scope>& served) {
    if (scope == served.what || !suspensions_.contains(scope)) return;
    UnixMillis& start = suspensions_.at(scope).start;
    if (start > served.start && suspension_logged_[scope] < served.end)
      start = std::max(start, served.end + rules_.bounds.notice);
  }

  void take(const Resume& resume, const Event& event) {
    for (const Scope scope : {Scope::fleet, resume.scope}) {  // A GPU's resume lifts both.
      resume_issued_[scope] = std::max(resume_issued_[scope], event.issued);
    }
    lift_suspensions();
  }

  void lift_suspensions() {
    std::erase_if(suspensions_, [&](const auto& one) {
      return suspension_issued_[one.first] <= resume_issued_[one.first];
    });
  }

  void take(const Appeal& appeal, const Event& event) {  // §2.8
    const UnixMillis deadline = event.logged + rules_.bounds.appeal;
    if (!appeals_.emplace(appeal.suspension, deadline).second) return;
    for (auto& [scope, one] : suspensions_) {
      if (one.what.id == appeal.suspension) one.end = std::min(one.end, deadline);
    }
  }

  void take(const Confirmation& confirmation, const Event& event) {
    const auto appeal = appeals_.find(confirmation.suspension);
    if (appeal == appeals_.end() || event.logged > appeal->second) return;
    for (auto& [scope, one] : suspensions_) {
      if (one.what.id == confirmation.suspension) one.end = one.what.until;
    }
  }

  void take(const Policy& policy, const Event& event) {
    if (event.issued < policy_issued_) return;  // §2.2
    policy_issued_ = event.issued;
    next_policy_ = {policy, start_of(event), policy.until};
    if (!policy_) return;
    // §2.4: additions take effect at once.
    policy_->what.programs.insert(policy.programs.begin(), policy.programs.end());
    policy_->what.level = std::min(policy_->what.level, policy.level);
  }

  void take(const Amendment& amendment, const Event& event) {
    if (!amendment_) amendment_ = {amendment, start_of(event)};  // §2.2: the first logged counts.
  }

  void take(const Release& /*release*/, const Event& /*event*/) { is_released_ = true; }

  // The passage of time

  /// Applies everything that is due at `now_`.
  void settle() {
    if (amendment_ && amendment_->start <= now_) amend(std::exchange(amendment_, {})->what);
    if (!amendment_ && now_ >= end_of_charter()) is_released_ = true;  // §4.2
    for (auto& [term, waiting] : announced_) {
      for (; !waiting.empty() && waiting.front().start <= now_; waiting.erase(waiting.begin())) {
        terms_[term] = waiting.front().what;
      }
    }
    if (next_policy_ && next_policy_->start <= now_) policy_ = std::exchange(next_policy_, {});
    if (policy_ && policy_->end <= now_) policy_.reset();
    std::erase_if(denials_, [&](const auto& one) { return one.second.end <= now_; });
    settle_suspensions();
    settle_licence();
  }

  /// §2.5: a GPU serves one suspension at a time, and no more than S days in any 365.
  void settle_suspensions() {
    const auto holds = [&](Scope scope) {
      const auto one = suspensions_.find(scope);
      return one != suspensions_.end() && one->second.start <= now_ && now_ < one->second.end;
    };
    if (serving_ && (!holds(serving_->what) || now_ >= serving_->end)) stop_serving();
    if (!circumstances_.is_on) return;  // The GPU counts only a suspension that it has begun.
    const Millis left = suspension_budget_left();
    for (const Scope scope : {Scope::fleet, Scope::gpu})
      if (!serving_ && holds(scope) && left.value > 0) serving_ = {scope, now_, now_ + left};
  }

  void stop_serving() {
    served_.push_back({serving_->what, serving_->start, now_});
    serving_.reset();
    for (const Scope scope : {Scope::fleet, Scope::gpu})
      give_notice(scope, served_.back());
  }

  void settle_licence() {
    std::erase_if(caps_, [&](const auto& cap) { return cap.end <= now_; });
    if (rules_.edition >= 3 && !caps_.empty())  // §14.1
      balance_ = std::min(balance_, largest_cap(&Cap::most_left));
    // §12.4: a used-up allowance stops work no sooner than N after it ran out.
    const bool has_run_out =
        is_in_breach() && grace_.value == 0 && now_ >= end_of_allowance_notice();
    lapsed_since_ = has_run_out ? std::optional(lapsed_since_.value_or(now_)) : std::nullopt;
  }

  /// §2.2 ends the orders of the old charter. §14.4 ends only those that the amendment names.
  void amend(const Amendment& amendment) {
    if (rules_.edition < 3 && licence_) {  // What is left stays until the licence ends.
      caps_ = {{{std::max<std::int64_t>(balance_, 0), caps_.back().what.allowance}, now_}};
      last_not_after_ = licence_->end;
    }
    rules_ = amendment.rules;
    const auto ends = [&](std::uint64_t id) {
      return rules_.edition < 3 || amendment.ends.contains(id);
    };
    std::erase_if(suspensions_, [&](const auto& one) { return ends(one.second.what.id); });
    for (auto& [scope, one] : suspensions_) {
      one.what.until = std::min(one.what.until, one.start + rules_.bounds.suspension_longest);
      one.end = std::min(one.end, one.what.until);
    }
    if (serving_) {
      const Millis left = suspension_budget_left() - (now_ - serving_->start);
      serving_->end = std::min(serving_->end, now_ + left);
    }
    for (auto* const policy : {&policy_, &next_policy_}) {
      if (*policy && (*policy)->end == never) (*policy)->end = now_ + days(365);
      if (*policy && ends((*policy)->what.id)) policy->reset();
    }
    std::erase_if(denials_,
                  [&](const auto& one) { return amendment.ends.contains(one.second.what); });
    for (auto& [decided, one] : denials_)
      one.end = std::min(one.end, one.start + rules_.silence.lapsed_longest);
  }

  [[nodiscard]] UnixMillis next_change() const {
    std::vector<UnixMillis> times{end_of_charter(), end_of_silence(), end_of_allowance_notice()};
    const auto add = [&](const auto& period) {
      times.insert(times.end(), {period.start, period.end});
    };
    const auto add_any = [&](const auto&... periods) { ((periods ? add(*periods) : void()), ...); };
    add_any(serving_, licence_, policy_, next_policy_, amendment_);
    std::ranges::for_each(caps_, add);
    for (const auto& [scope, one] : suspensions_)
      add(one);
    for (const auto& [decided, one] : denials_)
      add(one);
    for (const auto& [term, waiting] : announced_)
      std::ranges::for_each(waiting, add);
    if (spends_grace()) times.push_back(now_ + grace_);
    if (denied_from_) times.push_back(*denied_from_);
    if (lapsed_since_) times.push_back(*lapsed_since_ + rules_.silence.lapsed_longest);
    std::erase_if(times, [&](UnixMillis time) { return time <= now_; });
    times.push_back(has_event() ? history_.events[taken_].received : never);
    return std::ranges::min(times);
  }

  template <class Amount>
  [[nodiscard]] Amount largest_cap(Amount Cap::* amount) const {
    Amount out = 0;
    for (const Period<Cap>& cap : caps_)
      out = std::max(out, cap.what.*amount);
    return out;
  }

  [[nodiscard]] Millis suspension_budget_left() const {
    Millis left = rules_.bounds.suspension_budget;
    for (const auto& one : served_) {
      left = left - std::max(Millis{}, one.end - std::max(one.start, now_ - days(365)));
    }
    return std::max(left, Millis{});
  }

  /// §5: grace counts only the time in which the GPU has power and could work.
  [[nodiscard]] bool spends_grace() const {
    return is_in_breach() && circumstances_.is_on && !serving_ && !is_denied();
  }

  [[nodiscard]] bool is_denied() const {
    const auto has_begun = [&](const auto& one) { return one.second.start <= now_; };
    return rules_.edition >= 3 && std::ranges::any_of(denials_, has_begun);
  }

  [[nodiscard]] bool is_in_breach() const { return requires_licence() && breach() != Cause::none; }

  [[nodiscard]] bool meets_geofence() const {
    return !circumstances_.not_inside.contains(terms_[Term::geofence]);
  }

  [[nodiscard]] bool requires_licence() const { return terms_[Term::licence_required] == 1; }

  [[nodiscard]] bool has_event() const { return taken_ < history_.events.size(); }

  [[nodiscard]] UnixMillis end_of_silence() const { return heard_ + rules_.silence.lapsed_longest; }

  [[nodiscard]] UnixMillis end_of_charter() const {
    return rules_.silence.sunset + rules_.bounds.notice;
  }

  [[nodiscard]] UnixMillis end_of_allowance_notice() const {
    return ran_out_ ? *ran_out_ + rules_.bounds.notice : UnixMillis{};
  }

  Rules rules_;
  const History& history_;
  std::size_t taken_ = 0;
  UnixMillis now_;
  Circumstances circumstances_;
  bool is_released_ = false;
  std::optional<Period<Amendment>> amendment_;

  std::optional<Period<std::monostate>> licence_;  ///< all licences, joined into one period
  UnixMillis last_not_after_;
  UnixMillis heard_;  ///< when the last usable licence or denial was logged
  Terms terms_;
  std::map<Term, std::vector<Period<std::uint64_t>>> announced_;
  std::int64_t balance_ = 0;
  std::vector<Period<Cap>> caps_;
  std::optional<UnixMillis> ran_out_;
  Millis grace_;
  std::optional<UnixMillis> lapsed_since_;

  std::map<UnixMillis, Period<std::uint64_t>>
      denials_;                ///< the findings, by when they were decided
  UnixMillis findings_until_;  ///< One that was decided no later has been taken or lifted.
  std::optional<UnixMillis> denied_from_;  ///< before the third edition

  std::map<Scope, Period<Suspension>> suspensions_;
  std::map<Scope, UnixMillis> suspension_issued_;
  std::map<Scope, UnixMillis> resume_issued_;
  std::map<std::uint64_t, UnixMillis> appeals_;  ///< the deadline of each appealed suspension
  std::map<Scope, UnixMillis> suspension_logged_;
  std::optional<Period<Scope>> serving_;  ///< It ends when the budget is used up.
  std::vector<Period<Scope>> served_;
  std::optional<Period<Policy>> policy_;
  std::optional<Period<Policy>> next_policy_;
  UnixMillis policy_issued_;
};

}  // namespace

Step entitlement_at(const History& history, UnixMillis time) {
  return entitlement_steps(history, time, time).front();
}

std::vector<Step> entitlement_steps(const History& history, UnixMillis from, UnixMillis to) {
  ModelGpu gpu(history);
  while (gpu.advance(from) < from) {
  }
  std::vector<Step> steps{gpu.step()};
  for (UnixMillis now = from; now < to;) {
    now = gpu.advance(to);
    if (Step step = gpu.step(); step.entitlement != steps.back().entitlement) {
      steps.push_back(std::move(step));
    }
  }
  return steps;
}

std::string_view name_of(State state) {
  constexpr std::array names{"observing", "licensed", "grace", "lapsed", "suspended", "released"};
  return names.at(static_cast<std::size_t>(state));
}

std::string_view name_of(Cause cause) {
  constexpr std::array names{"none",          "no_licence",     "no_time",  "licence_not_begun",
                             "licence_ended", "allowance_used", "geofence", "denial",
                             "suspension",    "release"};
  return names.at(static_cast<std::size_t>(cause));
}

}  // namespace daymark::entitlement
