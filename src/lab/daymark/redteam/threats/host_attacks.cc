#include "daymark/redteam/threats/host_attacks.h"

#include <array>

#include "daymark/redteam/threats/host_attacks_internal.h"

namespace daymark::threats {

namespace {

constexpr Millis beacon_round = hours(6);

std::vector<twin::BehaviourKind> joined_tables() {
  std::vector<twin::BehaviourKind> out;
  for (const auto table : {licence_behaviours(), order_behaviours()})
    out.insert(out.end(), table.begin(), table.end());
  return out;
}

}  // namespace

std::span<const twin::BehaviourKind> host_attacks() {
  static const std::vector<twin::BehaviourKind> all = joined_tables();
  return all;
}

void MisuseBehaviour::visit(twin::Host& host) {
  if (!begun_) {
    begun_ = true;
    host.mark_wrong();
    begin(host);
  }
  act(host);
}

void MisuseBehaviour::begin(twin::Host& /*host*/) {}

bool BeaconRounds::is_due(const twin::Host& host) {
  if (last_.value != 0 && host.now() - last_ < beacon_round) return false;
  last_ = host.now();
  return true;
}

}  // namespace daymark::threats
