#include "daymark/governor/denials.h"

#include <algorithm>

namespace daymark::governor {

namespace {

/// The longest start of the text that fits and ends between two UTF-8 characters.
std::string_view fitting_reason(std::string_view text) {
  std::size_t size = std::min(text.size(), order::reason_size_max);
  while (size < text.size() && (static_cast<Byte>(text[size]) & 0xC0U) == 0x80U)
    --size;
  text.remove_suffix(text.size() - size);
  return text;
}

/// For how long from now on `one` is the only denial. All denials are equally long, so no other
/// lies within it.
Millis time_denied_only_by(const DenialPeriod& one, const State& state, const DenialPeriod& added) {
  UnixMillis from = std::max(one.from, state.floor);
  UnixMillis until = std::min(one.until, added.from);
  for (const DenialPeriod& other : state.third.denials) {
    if (other.decided < one.decided && other.from <= one.from) from = std::max(from, other.until);
    if (other.decided > one.decided && other.until >= one.until)
      until = std::min(until, other.from);
  }
  return std::max(Millis{}, until - from);
}

/// If all slots are in use, this evicts the denial that adds the least time to the others.
DenialPeriod& place_for(State& state, const DenialPeriod& added) {
  DenialPeriod* least = state.third.denials.data();
  for (DenialPeriod& denial : state.third.denials) {
    if (!denial.held) return denial;
    if (time_denied_only_by(denial, state, added) < time_denied_only_by(*least, state, added))
      least = &denial;
  }
  return *least;
}

}  // namespace

bool add_denial(State& state, const DenialPeriod& denial, std::string_view reason) {
  if (denial.decided <= state.third.findings_until) return false;
  state.third.findings_until = denial.decided;
  place_for(state, denial) = denial;
  state.denial = {};
  state.denial.id = std::max<std::uint64_t>(state.last_leaf, 1);
  state.denial.reason.assign(bytes_of(fitting_reason(reason)));
  state.denial.finding = denial.finding;
  state.denial.from = denial.from;
  return true;
}

UnixMillis denied_until(const State& state, const ClockReading& clock) {
  UnixMillis out;
  // The slots are unordered, so each pass may find one more renewal.
  for (std::size_t pass = 0; pass < denials_max; ++pass) {
    for (const DenialPeriod& denial : state.third.denials) {
      const bool counts = denial.held && (has_started(denial.from, clock) || denial.from <= out);
      if (counts) out = std::max(out, denial.until);
    }
  }
  return out;
}

const DenialPeriod* next_denial(const State& state, const ClockReading& clock) {
  const DenialPeriod* out = nullptr;
  for (const DenialPeriod& denial : state.third.denials) {
    if (!denial.held || has_started(denial.from, clock)) continue;
    if (out == nullptr || denial.from < out->from) out = &denial;
  }
  return out;
}

bool has_denial(const State& state) {
  return std::ranges::any_of(state.third.denials, &DenialPeriod::held);
}

}  // namespace daymark::governor
