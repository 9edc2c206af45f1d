#include "daymark/governor/terms.h"

#include <algorithm>

#include "daymark/base/renew.h"

namespace daymark::governor {

namespace {

using order::Leaf;

bool same(const order::FenceAlternative& a, const order::FenceAlternative& b) {
  if (a.needed != b.needed || a.clause_count != b.clause_count) return false;
  for (std::size_t i = 0; i < a.clause_count; ++i) {
    if (a.clauses[i].beacon != b.clauses[i].beacon ||
        a.clauses[i].round_trip_us_max != b.clauses[i].round_trip_us_max)
      return false;
  }
  return true;
}

bool same(const order::FenceBeacon& a, const order::FenceBeacon& b) {
  return a.key == b.key && a.operator_index == b.operator_index && a.place == b.place;
}

template <class Item, std::size_t N>
bool same_lists(const std::array<Item, N>& a, const std::array<Item, N>& b, std::size_t count) {
  for (std::size_t i = 0; i < count; ++i)
    if (!same(a[i], b[i])) return false;
  return true;
}

bool same(const order::Fence& a, const order::Fence& b) {
  return a.faults == b.faults && a.beacon_count == b.beacon_count &&
         a.alternative_count == b.alternative_count &&
         same_lists(a.beacons, b.beacons, a.beacon_count) &&
         same_lists(a.alternatives, b.alternatives, a.alternative_count);
}

bool fence_no_narrower(const order::Leaf& newer, const order::Leaf& older) {
  if (!newer.has_fence) return true;
  return older.has_fence && same(newer.fence, older.fence);
}

bool programs_no_narrower(const order::Leaf& newer, const order::Leaf& older) {
  return newer.program_root == Digest{} || newer.program_root == older.program_root;
}

/// The mask 0 permits every class.
bool classes_no_narrower(const order::Leaf& newer, const order::Leaf& older) {
  const std::uint32_t before = older.job_classes == 0 ? ~std::uint32_t{0} : older.job_classes;
  return newer.job_classes == 0 || (before & ~newer.job_classes) == 0;
}

/// 0 means unlimited.
bool link_no_narrower(const order::Leaf& newer, const order::Leaf& older) {
  if (newer.link_megabytes_per_second == 0) return true;
  return older.link_megabytes_per_second != 0 &&
         newer.link_megabytes_per_second >= older.link_megabytes_per_second;
}

/// In the order of ThirdEditionState::starts.
enum class Term : std::uint8_t { cluster, link, level, classes, programs, fence };

constexpr std::array<Term, term_count> all_terms{Term::cluster, Term::link,     Term::level,
                                                 Term::classes, Term::programs, Term::fence};

/// Whether the term is nowhere narrower in `newer` than in `older`.
bool covers(Term term, const Leaf& newer, const Leaf& older) {
  switch (term) {
    case Term::cluster: return newer.cluster_max >= older.cluster_max;
    case Term::link: return link_no_narrower(newer, older);
    case Term::level: return newer.level_least <= older.level_least;
    case Term::classes: return classes_no_narrower(newer, older);
    case Term::programs: return programs_no_narrower(newer, older);
    case Term::fence: break;
  }
  return fence_no_narrower(newer, older);
}

void copy_term(Term term, const Leaf& from, Leaf& to) {
  switch (term) {
    case Term::cluster: to.cluster_max = from.cluster_max; break;
    case Term::link: to.link_megabytes_per_second = from.link_megabytes_per_second; break;
    case Term::level: to.level_least = from.level_least; break;
    case Term::classes: to.job_classes = from.job_classes; break;
    case Term::programs: to.program_root = from.program_root; break;
    case Term::fence:
      to.has_fence = from.has_fence;
      to.fence = from.fence;
      break;
  }
}

/// What a chip may do before its first terms begin.
void set_unrestricted(const Leaf& like, Leaf& out) {
  out = like;
  out.cluster_max = UINT32_MAX;
  out.link_megabytes_per_second = 0;
  out.level_least = 0;
  out.job_classes = 0;
  out.program_root = {};
  out.has_fence = false;
}

TermStarts& starts_of(State& state, Term term) {
  return state.third.starts[static_cast<std::size_t>(term)];
}

/// Works out from the start times of the terms whether any is pending, and which starts first.
void note_announcements(State& state) {
  Terms& next = state.next;
  next.held = !state.current.held;
  state.third.later.held = false;
  for (const TermStarts& starts : state.third.starts) {
    if (starts.next.value == 0) continue;
    next.from = next.held ? std::min(next.from, starts.next) : starts.next;
    next.held = true;
    if (starts.later.value != 0) state.third.later.held = true;
  }
}

/// PROTOCOL §14.2. A term that is not announced has its current value in `state.next`.
void announce_term(State& state, Term term, const Leaf& leaf, UnixMillis start) {
  TermStarts& starts = starts_of(state, term);
  Leaf& next = state.next.leaf;
  Leaf& later = state.third.later.leaf;
  const bool is_announced = starts.next.value != 0;
  if (covers(term, leaf, state.current.leaf)) {
    copy_term(term, leaf, state.current.leaf);
    starts = {};
  } else if (is_announced && covers(term, leaf, next)) {
    starts.later = {};
  } else if (starts.later.value != 0 && covers(term, leaf, later)) {
    return copy_term(term, leaf, later);
  } else if (is_announced && covers(term, next, leaf)) {
    starts.later = start;
    return copy_term(term, leaf, later);
  } else {
    starts = {start, {}};
  }
  copy_term(term, leaf, next);
}

bool enter_each_term(State& state, const Leaf& leaf, UnixMillis start) {
  Terms& next = state.next;
  if (!state.current.held) {
    // `next.from` is when the first licence begins, and no single term starts before that.
    set_unrestricted(leaf, state.current.leaf);
    if (!next.held) next.from = start;
    start = std::max(start, next.from);
  }
  if (!next.held) next.leaf = state.current.leaf;
  if (!state.third.later.held) state.third.later.leaf = leaf;
  for (const Term term : all_terms)
    announce_term(state, term, leaf, start);
  note_announcements(state);
  (next.held ? next : state.current).leaf.id = leaf.id;
  return !next.held;
}

bool enter_all_terms(State& state, const Leaf& leaf, UnixMillis start) {
  Terms& next = state.next;
  if (next.held && !nowhere_narrower(leaf, next.leaf)) return false;
  const bool at_once = state.current.held && nowhere_narrower(leaf, state.current.leaf);
  Terms& place = at_once ? state.current : next;
  place.from = next.held ? std::min(next.from, start) : start;
  place.held = true;
  place.leaf = leaf;
  place.leaf.denial_reason = {};
  if (at_once) next.held = false;
  return at_once;
}

void promote_each_term(State& state, const ClockReading& clock) {
  if (!state.current.held) set_unrestricted(state.next.leaf, state.current.leaf);
  state.current.held = true;
  state.current.from = state.next.from;
  state.current.leaf.id = state.next.leaf.id;
  for (const Term term : all_terms) {
    TermStarts& starts = starts_of(state, term);
    if (starts.next.value == 0 || !has_started(starts.next, clock)) continue;
    copy_term(term, state.next.leaf, state.current.leaf);
    if (starts.later.value != 0) copy_term(term, state.third.later.leaf, state.next.leaf);
    starts = {starts.later, {}};
  }
  note_announcements(state);
}

TeraOps allowance_left(const Lease& lease) {
  return {lease.is_used_up() ? 0 : lease.allowance.value - lease.used.value};
}

/// Returns true if it removed any cap.
template <class Predicate>
bool remove_caps(ThirdEditionState& third, Predicate is_removed) {
  const std::size_t before = third.cap_count;
  third.cap_count = 0;
  for (std::size_t i = 0; i < before; ++i)
    if (!is_removed(third.caps[i], i + 1 == before)) third.caps[third.cap_count++] = third.caps[i];
  return third.cap_count != before;
}

/// Earlier editions announce all terms together. A term that is not narrower must not keep that
/// start time, because it would displace the announcement of a narrower value.
void split_announcement(State& state) {
  if (!state.current.held) set_unrestricted(state.next.leaf, state.current.leaf);
  for (const Term term : all_terms)
    announce_term(state, term, state.next.leaf, state.next.from);
  note_announcements(state);
}

}  // namespace

bool nowhere_narrower(const Leaf& newer, const Leaf& older) {
  return std::ranges::all_of(all_terms, [&](Term term) { return covers(term, newer, older); });
}

bool enter_terms(State& state, const Leaf& leaf, UnixMillis notice_end) {
  const UnixMillis start = std::max(notice_end, leaf.not_before);
  return state.third.applies ? enter_each_term(state, leaf, start)
                             : enter_all_terms(state, leaf, start);
}

bool promote(State& state, const ClockReading& clock) {
  if (!state.next.held || !has_started(state.next.from, clock)) return false;
  if (state.third.applies) {
    promote_each_term(state, clock);
  } else {
    state.current = state.next;
    state.next.held = false;
  }
  return true;
}

void adopt_licence_rules(State& state, const order::Charter& charter) {
  ThirdEditionState& third = state.third;
  const bool applies = charter.edition >= order::Edition::third;
  if (applies == third.applies) return;
  for (const TermStarts& starts : third.starts)
    state.next.from = std::max(state.next.from, starts.next);
  renew(third);
  third.applies = applies;
  if (!applies || state.lease.id == 0) return;
  if (state.next.held) split_announcement(state);
  third.caps[third.cap_count++] = {allowance_left(state.lease), state.lease.not_after};
  // Earlier editions do not record when the last leaf was logged.
  third.heard_at = state.lease.not_after + -charter.bounds.licence_longest;
}

void add_allowance_cap(State& state, const Leaf& leaf, UnixMillis notice_end) {
  ThirdEditionState& third = state.third;
  if (third.cap_count > 0) {
    UnixMillis& until = third.caps[third.cap_count - 1].until;
    until = std::max(until, notice_end);
  }
  const AllowanceCap added{leaf.allowance, std::max(leaf.not_after, notice_end)};
  remove_caps(third, [&](const AllowanceCap& cap, bool /*is_last*/) {
    return cap.most <= added.most && cap.until <= added.until;
  });
  if (third.cap_count == allowance_caps_max) {
    // Merges two caps into one that is never lower than either, so that the allowance does not fall
    // early.
    const AllowanceCap dropped = third.caps[--third.cap_count];
    AllowanceCap& kept = third.caps[third.cap_count - 1];
    kept = {std::max(kept.most, dropped.most), std::max(kept.until, dropped.until)};
  }
  third.caps[third.cap_count++] = added;
}

bool cap_allowance(State& state, const ClockReading& clock) {
  ThirdEditionState& third = state.third;
  const bool has_removed = remove_caps(third, [&](const AllowanceCap& cap, bool is_last) {
    return !is_last && has_started(cap.until, clock);
  });
  if (third.cap_count == 0) return false;
  TeraOps most;
  for (const AllowanceCap& cap : std::span(third.caps).first(third.cap_count))
    most = std::max(most, cap.most);
  if (allowance_left(state.lease) <= most) return has_removed;
  state.lease.allowance.value = state.lease.used.value + most.value;
  return true;
}

}  // namespace daymark::governor
