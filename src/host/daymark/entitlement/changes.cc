#include "daymark/entitlement/changes.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace daymark::entitlement {
namespace {

constexpr std::array all_aspects{Aspect::work,           Aspect::cluster,     Aspect::link,
                                 Aspect::level,          Aspect::job_classes, Aspect::programs,
                                 Aspect::geofence,       Aspect::policy,      Aspect::allowance_cap,
                                 Aspect::allowance_added};

WorkState work_state(const Entitlement& one) {
  switch (one.state) {
    case State::observing: return WorkState::unrestricted;
    case State::licensed:
    case State::grace: return WorkState::limited;
    case State::lapsed: return one.cause == Cause::denial ? WorkState::denied : WorkState::lapsed;
    case State::suspended: return WorkState::suspended;
    case State::released: return WorkState::released;
  }
  std::unreachable();
}

/// Limits have no value while a GPU cannot work, or after it has been released.
std::optional<std::uint64_t> value_of(Aspect aspect, const Entitlement& one) {
  if (aspect == Aspect::work) return static_cast<std::uint64_t>(work_state(one));
  if (!one.may_work() || one.state == State::released) return std::nullopt;
  if (aspect == Aspect::allowance_cap) return one.allowance_cap;
  if (aspect == Aspect::allowance_added) return one.allowance_added;
  // These aspects are in the order of Term.
  if (aspect != Aspect::policy) return one.terms[static_cast<Term>(aspect)];
  if (!one.policy_programs) return 0;
  return std::accumulate(one.policy_programs->begin(), one.policy_programs->end(),
                         std::uint64_t{1});
}

const Entitlement& entitlement_in(const std::vector<Step>& steps, UnixMillis time) {
  return std::prev(std::ranges::upper_bound(steps, time, {}, &Step::from))->entitlement;
}

void add_differences(Aspect aspect, const std::vector<Step>& old_steps,
                     const std::vector<Step>& new_steps, const std::set<UnixMillis>& times,
                     std::vector<Change>& out) {
  bool is_open = false;  // whether the last change is still going on
  std::optional<std::uint64_t> previous;
  for (const UnixMillis time : times) {
    const auto old_value = value_of(aspect, entitlement_in(old_steps, time));
    const auto new_value = value_of(aspect, entitlement_in(new_steps, time));
    const bool continues =
        aspect == Aspect::work && std::exchange(previous, new_value) == new_value;
    if (!old_value || !new_value) continue;
    if (is_open && out.back().before == old_value && out.back().after == new_value) continue;
    if (is_open) {
      out.back().until = time;
      out.back().returns = aspect == Aspect::work && out.back().before == new_value;
    }
    is_open = old_value != new_value;
    if (!is_open) continue;
    out.push_back({time, aspect, *old_value, *new_value, never, continues});
    // A release is one change, whatever else would have happened later.
    if (entitlement_in(new_steps, time).state == State::released) return;
  }
}

}  // namespace

std::vector<Change> changes_over_time(const History& history, UnixMillis from, UnixMillis to) {
  const std::vector<Step> steps = entitlement_steps(history, from, to);
  // A GPU that is stopped now is compared with how it was before.
  std::vector<Step> past = entitlement_steps(history, {}, from);
  past.insert(past.end(), steps.begin(), steps.end());
  std::vector<Change> out;
  for (const Aspect aspect : all_aspects) {
    std::optional<std::uint64_t> last;
    for (const Step& step : past) {
      const auto value = value_of(aspect, step.entitlement);
      if (!value) continue;
      if (last && *last != *value && step.from > from)
        out.push_back({step.from, aspect, *last, *value});
      last = value;
    }
  }
  std::ranges::sort(out);
  return out;
}

std::vector<Change> changes_between(const History& before, const History& after, UnixMillis from,
                                    UnixMillis to) {
  const std::vector<Step> old_steps = entitlement_steps(before, from, to);
  const std::vector<Step> new_steps = entitlement_steps(after, from, to);
  std::set<UnixMillis> times;
  for (const std::vector<Step>* steps : {&old_steps, &new_steps})
    std::ranges::transform(*steps, std::inserter(times, times.end()), &Step::from);
  std::vector<Change> out;
  for (const Aspect aspect : all_aspects)
    add_differences(aspect, old_steps, new_steps, times, out);
  std::ranges::sort(out);
  return out;
}

bool takes_effect(const History& history, std::uint64_t order, UnixMillis from, UnixMillis to) {
  return std::ranges::any_of(entitlement_steps(history, from, to), [&](const Step& step) {
    return step.entitlement.orders.contains(order);
  });
}

std::string_view name_of(Aspect aspect) {
  constexpr std::array names{"work",
                             "cluster_max",
                             "link_megabytes_per_second",
                             "level_least",
                             "job_classes",
                             "programs",
                             "fence",
                             "policy",
                             "allowance_cap_teraops",
                             "allowance_added_teraops"};
  return names.at(static_cast<std::size_t>(aspect));
}

std::string_view name_of(WorkState state) {
  constexpr std::array names{"unrestricted", "limited",   "lapsed",
                             "denied",       "suspended", "released"};
  return names.at(static_cast<std::size_t>(state));
}

}  // namespace daymark::entitlement
