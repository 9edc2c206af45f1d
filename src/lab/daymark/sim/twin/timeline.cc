#include "daymark/sim/twin/timeline.h"

#include <algorithm>
#include <cmath>

namespace daymark::twin {

namespace {

constexpr std::uint64_t outage_stream = 0x6F757461676573;  // "outages"
/// Longer than any simulation.
constexpr Millis never = days(365'000);

/// SplitMix64 (Steele, Lea, Flood 2014).
std::uint64_t next_word(std::uint64_t& state) {
  state += 0x9E3779B97F4A7C15U;
  std::uint64_t x = state;
  x = (x ^ (x >> 30U)) * 0xBF58476D1CE4E5B9U;
  x = (x ^ (x >> 27U)) * 0x94D049BB133111EBU;
  return x ^ (x >> 31U);
}

/// Calls `mark` for each step that begins within an outage.
template <class Mark>
void draw_server(const order::Outages& outages, const TwinPlan& plan, Rng rng, Mark mark) {
  if (outages.mean.value <= 0 || outages.availability >= 1) return;
  const double per_hour = (1 - outages.availability) / in_hours(outages.mean);
  for (Millis at = rng.wait(per_hour); at < plan.span; at = at + rng.wait(per_hour)) {
    const Millis end = std::min(at + rng.lasting(outages.mean), plan.span);
    const auto first = static_cast<std::size_t>((at.value + plan.step.value - 1) / plan.step.value);
    for (std::size_t i = first; static_cast<std::int64_t>(i) * plan.step.value < end.value; ++i)
      mark(i);
  }
}

}  // namespace

bool OutageState::issues() const {
  return !authority && !log && std::ranges::count(witnesses, true) < 2;
}

bool OutageState::tells_time() const {
  return std::ranges::count(beacons, true) < 2;
}

Rng::Rng(std::uint64_t seed, std::uint64_t stream) : state_(seed) {
  state_ = next_word(state_) ^ stream;
  state_ = next_word(state_);
}

double Rng::draw() {
  return static_cast<double>(next_word(state_) >> 11U) * 0x1p-53;
}

std::uint64_t Rng::seed() {
  return next_word(state_);
}

Millis Rng::wait(double per_hour) {
  if (per_hour <= 0) return never;
  const double spent = -std::log1p(-draw()) / per_hour;
  return std::min(never, Millis{static_cast<std::int64_t>(std::min(spent, 1e9) * 3'600'000)});
}

Millis Rng::lasting(Millis mean) {
  return mean.value <= 0 ? Millis{} : wait(1 / in_hours(mean));
}

void FastRandom::fill(MutableBytes out) {
  while (!out.empty()) {
    ByteArray<8> word{};
    put_big_endian(rng_.seed(), std::span(word));
    const std::size_t count = std::min(out.size(), word.size());
    copy_bytes(ByteView(word).first(count), out);
    out = out.subspan(count);
  }
}

std::vector<OutageState> draw_outages(const TwinPlan& plan) {
  std::vector<OutageState> out(static_cast<std::size_t>(plan.span.value / plan.step.value) + 1);
  std::uint64_t stream = outage_stream;
  const auto rng = [&] { return Rng(plan.seed, ++stream); };
  const ServerOutages& outages = plan.outages;
  draw_server(outages.authority, plan, rng(), [&](std::size_t i) { out[i].authority = true; });
  draw_server(outages.log, plan, rng(), [&](std::size_t i) { out[i].log = true; });
  for (std::size_t w = 0; w < witness_count; ++w)
    draw_server(outages.witness, plan, rng(), [&](std::size_t i) { out[i].witnesses[w] = true; });
  for (std::size_t b = 0; b < beacon_count; ++b)
    draw_server(outages.beacon, plan, rng(), [&](std::size_t i) { out[i].beacons[b] = true; });
  return out;
}

}  // namespace daymark::twin
