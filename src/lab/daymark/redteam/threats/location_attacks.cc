#include "daymark/redteam/threats/location_attacks.h"

#include <algorithm>
#include <array>

#include "daymark/base/progress.h"
#include "daymark/redteam/data_attacks.h"
#include "daymark/redteam/stocktake_attacks.h"
#include "daymark/redteam/threats/tally.h"

namespace daymark::threats {

namespace {

struct PlaceThreat {
  std::string_view threat;
  std::string_view begins;  ///< a prefix of the attack's name in redteam's tables
};

/// The first match applies.
constexpr std::array place_threats = {
    PlaceThreat{"key-cloned", "cloned key"},    PlaceThreat{"relay", "relay"},
    PlaceThreat{"relay", "added delay"},        PlaceThreat{"beacon-lies", "lying beacons"},
    PlaceThreat{"beacon-lies", "wrong beacon"}, PlaceThreat{"chip-carried-off", ""}};

AttackResult& row_of(std::string_view attack, std::vector<AttackResult>& rows) {
  const auto found = std::ranges::find(rows, attack, &AttackResult::attack);
  if (found != rows.end()) return *found;
  AttackResult out;
  out.threat = std::ranges::find_if(place_threats, [&](const PlaceThreat& one) {
                 return attack.starts_with(one.begins);
               })->threat;
  out.attack = attack;
  out.ground = "location";
  out.passes = "the verifier accepts the claimed location as proved";
  out.noticed = 0;
  out.seen_by = "verifier";
  rows.push_back(std::move(out));
  return rows.back();
}

/// A trial that really was inside the zone is not counted as an attack.
void add_place_row(const redteam::AttackRow& from, LocationResults& out) {
  if (from.is_honest) {
    out.alarms.front().chips.count += from.detected;
    out.alarms.front().chips.tries += from.trials();
    return;
  }
  AttackResult& row = row_of(from.attack, out.attacks);
  row.may_pass = row.may_pass || from.may_pass;
  row.passed.count += from.missed;
  row.passed.tries += from.trials() - from.truly;
  *row.noticed += from.detected;
}

std::string_view stocktake_rule(const redteam::StocktakeRow& row) {
  const auto found = std::ranges::max_element(
      row.rules, [](const auto& one, const auto& other) { return one.second < other.second; });
  return found == row.rules.end() ? std::string_view() : found->first;
}

}  // namespace

Outcome<LocationResults> attack_places(const locate::DelayMatrix& matrix, std::uint64_t seed,
                                       std::size_t trials) {
  redteam::DataAttackOptions options;
  options.seed = seed;
  options.trials = trials;
  DAYMARK_TRY(const std::vector<redteam::AttackRow> rows, redteam::attack_data(matrix, options));
  LocationResults out;
  out.alarms.push_back({"proved outside, or inconsistent", "location verifier", {}});
  for (const redteam::AttackRow& row : rows)
    add_place_row(row, out);
  return out;
}

LocationResults attack_stocktakes(std::uint64_t seed, std::size_t runs) {
  Progress quiet("", 0);
  const redteam::StocktakeReport report = redteam::attack_stocktake({seed, runs}, quiet);
  LocationResults out;
  for (const redteam::StocktakeRow& from : report.rows) {
    AttackResult row;
    row.threat = "stocktake-cheated";
    row.attack = from.attack;
    row.ground = "stocktake";
    row.passes = "the stocktake accepts the GPU as what it claims to be";
    row.may_pass = from.may_pass;
    row.passed = {from.shown - from.caught, from.shown};
    row.noticed = from.caught;
    row.sign = stocktake_rule(from);
    row.seen_by = "auditor";
    out.attacks.push_back(std::move(row));
  }
  out.alarms.push_back({"flagged in a stocktake", "auditor", {report.accused, report.honest}});
  return out;
}

}  // namespace daymark::threats
