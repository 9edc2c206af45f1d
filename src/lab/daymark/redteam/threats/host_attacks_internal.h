// The tables that host_attacks joins.
#pragma once

#include <span>

#include "daymark/sim/twin/behaviour.h"

namespace daymark::threats {

/// Hosts that want their chip to work on without a new licence.
[[nodiscard]] std::span<const twin::BehaviourKind> licence_conducts();
/// Hosts that go at orders: they forge, repeat or withhold them.
[[nodiscard]] std::span<const twin::BehaviourKind> order_conducts();

/// The base of hosts whose chip should not work any more from their first visit on.
class MisuseBehaviour : public twin::Behaviour {
 public:
  void visit(twin::Host& host) final;

 protected:
  virtual void begin(twin::Host& host);
  virtual void go_on(twin::Host& host) = 0;

 private:
  bool begun_ = false;
};

/// Sessions with beacons as often as an honest host has them, so that the chip knows its time.
class BeaconRounds {
 public:
  /// Whether one is due; the caller has it then.
  [[nodiscard]] bool is_due(const twin::Host& host);

 private:
  UnixMillis last_;
};

}  // namespace daymark::threats
