#include "daymark/redteam/threats/campaign.h"

#include <algorithm>
#include <iterator>

#include "daymark/redteam/threats/cluster_attacks.h"
#include "daymark/redteam/threats/location_attacks.h"
#include "daymark/redteam/threats/log_attacks.h"
#include "daymark/redteam/threats/order_attacks.h"
#include "daymark/redteam/threats/threat_list.h"

namespace daymark::threats {

namespace {

/// For the progress bar: one fleet takes about as long as this many policy attacks.
constexpr std::uint64_t steps_a_fleet = 15;
/// The same for all remaining attacks together.
constexpr std::uint64_t steps_besides = 6;
/// Each attempt at an order attack needs its own chip enrolled with the real authority.
constexpr std::uint64_t order_tries_most = 20;

template <class Item>
void move_to(std::vector<Item>& out, std::vector<Item>&& items) {
  std::ranges::move(items, std::back_inserter(out));
}

std::size_t place_in_model(const std::string& threat) {
  const auto all = threat_list();
  return static_cast<std::size_t>(std::ranges::find(all, threat, &Threat::name) - all.begin());
}

}  // namespace

std::uint64_t campaign_steps() {
  return law_tries() + fleets_played * steps_a_fleet + steps_besides;
}

Outcome<ThreatReport> attack_all(const CampaignOptions& options, const locate::DelayMatrix& delays,
                                 const FleetSimulator& play, Progress& progress) {
  const std::uint64_t seed = options.fleet.seed;
  ThreatReport out;
  out.seed = seed;
  out.chips = options.fleet.chips;
  out.attacks = attack_log(seed, options.tries);
  move_to(out.attacks, attack_clusters(seed, options.tries));
  DAYMARK_TRY(LocationResults places, attack_places(delays, seed, options.place_trials));
  LocationResults stocktakes = attack_stocktakes(seed, options.stocktake_runs);
  DAYMARK_TRY(std::vector<AttackResult> orders,
              attack_orders(seed, std::min(options.tries, order_tries_most)));
  move_to(out.attacks, std::move(orders));
  progress.advance_to(steps_besides);
  DAYMARK_TRY(std::vector<AttackResult> law, attack_law(seed, [&](std::uint64_t tries) {
                progress.advance_to(steps_besides + tries);
              }));
  move_to(out.attacks, std::move(law));
  DAYMARK_TRY(FleetResults fleets, attack_fleets(options.fleet, play, [&](std::uint64_t played) {
                progress.advance_to(steps_besides + law_tries() + played * steps_a_fleet);
              }));
  move_to(out.attacks, std::move(fleets.attacks));
  out.alarms = std::move(fleets.alarms);
  out.costs = std::move(fleets.costs);
  for (LocationResults* results : {&places, &stocktakes}) {
    move_to(out.attacks, std::move(results->attacks));
    move_to(out.alarms, std::move(results->alarms));
  }
  arrange(out);
  return out;
}

void arrange(ThreatReport& report) {
  std::ranges::stable_sort(
      report.attacks, {}, [](const AttackResult& attack) { return place_in_model(attack.threat); });
  report.unplayed.clear();
  for (const Threat& threat : threat_list()) {
    if (threat.unplayed.empty()) continue;
    report.unplayed.push_back({std::string(threat.name), std::string(threat.attack),
                               std::string(threat.unplayed), std::string(threat.test)});
  }
}

}  // namespace daymark::threats
