#include <set>

#include "daymark/usage/telemetry/card_sample.h"
#include "daymark/usage/telemetry/telemetry_cards_internal.h"
#include "daymark/usage/telemetry/telemetry_phrases_internal.h"

namespace daymark::usage::internal {

namespace {

/// Collects one sample of each die. A round ends where a die appears again, because a tool may
/// print a slightly different time for each.
struct CardRound {
  Sample sample;
  std::uint32_t line = 0;
  std::set<unsigned> dies;

  [[nodiscard]] Result<void> finish(SampleStore& store) {
    if (dies.empty()) return ok();
    dies.clear();
    return store.append(StoredSample::of(sample, line));
  }
};

}  // namespace

Result<void> combine_dies(SampleSource& source, OrderedSamples& samples) {
  GpuRegistry& gpus = source.gpus();
  if (const std::optional<unsigned> share = gpus.first_share()) {
    source.summary().add_note(
        {"shares_of_cards", telemetry_phrase::shares.format_all(gpus.name(*share)), true});
  }
  const std::vector<unsigned> cards = gpus.merge_dies();
  if (gpus.size() == cards.size()) return ok();
  source.summary().add_note(
      {"dies_combined", telemetry_phrase::dies.format_all(cards.size(), gpus.size())});
  SampleStore combined;
  std::vector<CardRound> rounds(gpus.size());
  const auto visit = [&](const StoredSample& stored) -> Result<void> {
    Sample die = stored.sample();
    die.gpu = cards[stored.gpu];
    if (samples.has_stuck_counter[stored.gpu]) die.energy_joules.reset();
    CardRound& round = rounds[die.gpu];
    if (round.dies.contains(stored.gpu)) DAYMARK_CHECK(round.finish(combined));
    if (round.dies.empty()) round = {die, stored.line, {}};
    add_die(die, round.sample);
    // The tensor activity of one die is not that of the card.
    if (!round.dies.empty()) round.sample.tensor_active.reset();
    round.dies.insert(stored.gpu);
    return ok();
  };
  DAYMARK_CHECK(samples.store.visit_sorted([](StoredSample&) {}, visit));
  for (CardRound& round : rounds)
    DAYMARK_CHECK(round.finish(combined));
  samples.store = std::move(combined);
  samples.has_stuck_counter.assign(gpus.size(), false);
  return ok();
}

}  // namespace daymark::usage::internal
