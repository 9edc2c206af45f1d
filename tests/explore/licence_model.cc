#include "licence_model.h"

#include <algorithm>
#include <bit>
#include <span>

#include "abstraction.h"

namespace daymark::explore {

namespace {

using governor::AllowanceCap;

constexpr Permitted everything = ~Permitted{0};
/// Where the modelled terms are in ThirdEditionState::starts.
constexpr std::array<std::size_t, modelled_terms> start_indexes{0, 1, 3};

Permitted up_to(std::uint32_t limit) {
  return limit == 0 || limit == UINT32_MAX ? everything
                                           : (Permitted{1} << std::bit_width(limit)) - 1;
}

void count_until(LicenceModel& model, TeraOps allowance, UnixMillis until) {
  if (allowance.value == 0) return;
  auto found = std::ranges::find(model.allowances, allowance, &AllowanceCap::most);
  if (found == model.allowances.end())
    found = std::ranges::find(model.allowances, TeraOps{}, &AllowanceCap::most);
  *found = {allowance, std::max(found->until, until)};
}

TermSchedule schedule_in(const governor::State& state, std::size_t term) {
  TermSchedule out;
  if (state.current.held) out.in_force = permitted_by(state.current.leaf)[term];
  if (!state.next.held) return out;
  const Permitted next = permitted_by(state.next.leaf)[term];
  if (!state.third.applies) {
    out.announce(next, state.next.from);
    return out;
  }
  const governor::TermStarts& starts = state.third.starts[start_indexes[term]];
  if (starts.next.value != 0) out.announced[out.count++] = {next, starts.next};
  if (starts.later.value != 0)
    out.announced[out.count++] = {permitted_by(state.third.later.leaf)[term], starts.later};
  return out;
}

}  // namespace

std::array<Permitted, modelled_terms> permitted_by(const order::Leaf& leaf) {
  return {up_to(leaf.cluster_max), up_to(leaf.link_megabytes_per_second),
          leaf.job_classes == 0 ? everything : leaf.job_classes};
}

Permitted TermSchedule::at(UnixMillis time) const {
  Permitted out = in_force;
  for (const Announcement& one : std::span(announced).first(count))
    if (time > one.start) out = one.value;
  return out;
}

void TermSchedule::announce(Permitted value, UnixMillis start) {
  if (includes(value, in_force)) {
    *this = {.in_force = value};
    return;
  }
  for (std::size_t i = 0; i < count; ++i) {
    if (!includes(value, announced[i].value)) continue;
    announced[i].value = value;
    count = i + 1;
    return;
  }
  const bool keeps_earliest = count > 0 && includes(announced[0].value, value);
  count = keeps_earliest ? 1 : 0;
  announced[count++] = {value, start};
}

void LicenceModel::accept(const order::Leaf& leaf, UnixMillis logged_at, Millis notice) {
  heard_at = std::max(heard_at, logged_at);
  if (leaf.kind == order::LeafKind::denial) return;
  for (std::size_t i = 0; i < modelled_terms; ++i)
    terms[i].announce(permitted_by(leaf)[i], logged_at + notice);
  count_until(*this, last_allowance, logged_at + notice);
  count_until(*this, leaf.allowance, leaf.not_after);
  last_allowance = leaf.allowance;
}

void LicenceModel::advance(UnixMillis earliest) {
  for (TermSchedule& term : terms) {
    term.in_force = term.at(earliest);
    for (; term.count > 0 && earliest > term.announced[0].start; --term.count)
      term.announced[0] = term.announced[1];
  }
  for (AllowanceCap& one : allowances)
    if (earliest > one.until) one = {};
}

TeraOps LicenceModel::cap() const {
  return std::max(last_allowance, std::ranges::max(allowances, {}, &AllowanceCap::most).most);
}

LicenceModel model_of(const governor::State& state, Millis validity) {
  LicenceModel out;
  for (std::size_t i = 0; i < modelled_terms; ++i)
    out.terms[i] = schedule_in(state, i);
  if (state.third.applies) {
    out.heard_at = state.third.heard_at;
    for (const AllowanceCap& one : std::span(state.third.caps).first(state.third.cap_count)) {
      count_until(out, one.most, one.until);
      out.last_allowance = one.most;
    }
  } else if (state.lease.id != 0) {
    // Saved allowance counts as that of the current licence (docs/spec/charter.md).
    out.last_allowance = TeraOps{allowance_left(state.lease)};
    count_until(out, out.last_allowance, state.lease.not_after);
    out.heard_at = state.lease.not_after - validity;
  }
  return out;
}

}  // namespace daymark::explore
