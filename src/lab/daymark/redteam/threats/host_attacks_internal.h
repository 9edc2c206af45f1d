// The tables that host_attacks() combines, and helpers for their behaviours.
#pragma once

#include <span>

#include "daymark/sim/twin/behaviour.h"

namespace daymark::threats {

/// Hosts that try to keep their chip working without a new licence.
[[nodiscard]] std::span<const twin::BehaviourKind> licence_behaviours();
/// Hosts that forge, replay or withhold orders.
[[nodiscard]] std::span<const twin::BehaviourKind> order_behaviours();

/// The base class for attacks in which the chip should stop working as soon as the attack begins.
class MisuseBehaviour : public twin::Behaviour {
 public:
  void visit(twin::Host& host) final;

 protected:
  virtual void begin(twin::Host& host);
  virtual void act(twin::Host& host) = 0;

 private:
  bool begun_ = false;
};

/// Schedules beacon sessions as often as an honest host would, so that the chip knows the time.
class BeaconRounds {
 public:
  /// Whether a session is due. If it is, the caller must run it.
  [[nodiscard]] bool is_due(const twin::Host& host);

 private:
  UnixMillis last_;
};

}  // namespace daymark::threats
