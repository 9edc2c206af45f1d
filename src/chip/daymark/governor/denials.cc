#include "daymark/governor/denials.h"

#include <algorithm>

namespace daymark::governor {

namespace {

/// The longest start of the text that fits and ends between two UTF-8 characters.
std::string_view fitting_reason(std::string_view text) {
  std::size_t size = std::min(text.size(), order::reason_size_max);
  while (size < text.size() && (static_cast<Byte>(text[size]) & 0xC0U) == 0x80U)
    --size;
  return {text.data(), size};
}

/// If all places are taken, the newest denial gives way, and `added` continues it where they meet.
DenialPeriod& place_for(State& state, DenialPeriod& added) {
  DenialPeriod* newest = state.third.denials.data();
  for (DenialPeriod& denial : state.third.denials) {
    if (!denial.held) return denial;
    if (denial.decided > newest->decided) newest = &denial;
  }
  if (added.from <= newest->until) added.from = std::min(added.from, newest->from);
  return *newest;
}

}  // namespace

bool add_denial(State& state, const DenialPeriod& denial, std::string_view reason) {
  if (denial.decided <= state.third.findings_until) return false;
  state.third.findings_until = denial.decided;
  DenialPeriod added = denial;
  DenialPeriod& place = place_for(state, added);
  place = added;
  state.denial = {};
  state.denial.id = std::max<std::uint64_t>(state.last_leaf, 1);
  state.denial.reason.assign(bytes_of(fitting_reason(reason)));
  state.denial.finding = denial.finding;
  state.denial.from = denial.from;
  return true;
}

UnixMillis denied_until(const State& state, const ClockReading& clock) {
  UnixMillis out;
  // The places are in no order, so each pass may find one more renewal.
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
