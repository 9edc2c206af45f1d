// How the host of a chip behaves. An honest host relays every message promptly, and each attack is
// a different behaviour. To add one, derive from Behaviour and list it in a table. Nothing in this
// module has to change:
//
//   class KeepsOrders final : public Behaviour {
//     void visit(Host& host) override {
//       if (!host.is_due()) return;
//       host.range();
//       host.fetch_leaf();
//       host.ask_for_renewal();
//       host.work();
//     }
//   };
//   constexpr std::array kinds = {behaviour_of<KeepsOrders>("keeps-orders", "withholds orders")};
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "daymark/governor/client.h"
#include "daymark/order/charter.h"
#include "daymark/sim/fleet/memory_slots.h"

namespace daymark::twin {

using StorageCopy = sim::StorageCopy;

/// The actions available to whoever controls a chip. Messages go to the real governor and requests
/// to the real authority. An action that is impossible at the moment, for example because the power
/// is off or a server is down, does nothing. Not thread-safe. Do not keep the reference after
/// Behaviour::visit returns.
class Host {
 public:
  Host() = default;
  Host(const Host&) = delete;
  Host& operator=(const Host&) = delete;
  Host(Host&&) = delete;
  Host& operator=(Host&&) = delete;
  virtual ~Host() = default;

  // Queries.
  [[nodiscard]] virtual UnixMillis now() const = 0;
  /// When this chip's behaviour begins, drawn from its HostGroup. Until then the host is honest.
  [[nodiscard]] virtual UnixMillis begins() const = 0;
  /// The time between two calls of Behaviour::visit.
  [[nodiscard]] virtual Millis step() const = 0;
  /// Whether an honest host has anything to do now: a renewal is due, a leaf is ready, a permit is
  /// about to expire, or an earlier action failed. This check is cheap.
  [[nodiscard]] virtual bool is_due() const = 0;
  /// Whether the next renewal is due, which happens once per renewal interval.
  [[nodiscard]] virtual bool is_round() const = 0;
  /// Returns a uniform random number in [0, 1) from this chip's own stream.
  [[nodiscard]] virtual double draw() = 0;
  /// Whether a permit covers the time until the next step.
  [[nodiscard]] virtual bool works() const = 0;

  // The actions of an honest host. `carry_all` performs those that are due.
  virtual void carry_all() = 0;
  /// Runs one ranging session with each beacon that is available.
  virtual void range() = 0;
  /// Delivers the orders that the chip has not applied yet.
  virtual void fetch_orders() = 0;
  /// Delivers the leaf that answers the chip's pending request, if the authority has one.
  virtual void fetch_leaf() = 0;
  /// Sends the chip's renewal request to the authority.
  virtual void ask_for_renewal() = 0;
  /// Records the work done since the last record. `told` is the fraction that the meter reports.
  virtual void record_use(double told) = 0;
  /// Requests permits to cover the time until the next step, and works while they are valid.
  virtual void work() = 0;

  // Additional actions for dishonest hosts.
  /// Declares that the chip should no longer work. Any later work counts as the attacker's gain.
  virtual void mark_wrong() = 0;
  [[nodiscard]] virtual bool has_power() const = 0;
  virtual void cut_power() = 0;
  /// Starts the governor from its storage. Errors: those of Governor::start, after which the chip
  /// stays off.
  virtual Result<void> restore_power() = 0;
  /// Moves the chip away, which adds `farther` to the round-trip time to every beacon.
  virtual void carry_off(RoundTripNanos farther) = 0;
  /// Copies the chip's storage. The power may be on.
  [[nodiscard]] virtual StorageCopy copy_storage() const = 0;
  /// Restores a copy of the storage and restarts from it. `counter_too` also restores the monotonic
  /// counter, which is only possible for a host that emulates the chip's hardware (level L1).
  virtual Result<void> put_back(const StorageCopy& copy, bool counter_too) = 0;
  /// Runs the chip's tick counter at `speed` times real time, as a host that emulates the hardware
  /// can.
  virtual void slow_tick(double speed) = 0;
  /// Runs ranging sessions but delays the beacons' receipts by `held_back`, at most one step. The
  /// chip's time becomes uncertain by the same amount.
  virtual void range_late(Millis held_back) = 0;
  /// Direct access to the governor, for forged or replayed messages (governor/message.h).
  [[nodiscard]] virtual governor::Client& chip() = 0;
  /// Sends arbitrary bytes as a renewal request, and returns the hash that the authority accepted.
  virtual Outcome<Digest> send_request(ByteView signed_request) = 0;
  /// The leaf that fetch_leaf would deliver.
  [[nodiscard]] virtual std::optional<governor::LeafParts> newest_leaf() = 0;
  /// The orders that fetch_orders would deliver.
  [[nodiscard]] virtual std::vector<governor::OrderParts> new_orders() = 0;
  /// The host of another chip, by its index within the site, or null if there is no such chip.
  [[nodiscard]] virtual Host* neighbour(std::uint32_t number) = 0;
};

/// The behaviour of one chip's host. Each chip has its own instance, which can keep state. `visit`
/// is called once per step from Host::begins on, even while the power is off.
class Behaviour {
 public:
  Behaviour() = default;
  Behaviour(const Behaviour&) = delete;
  Behaviour& operator=(const Behaviour&) = delete;
  Behaviour(Behaviour&&) = delete;
  Behaviour& operator=(Behaviour&&) = delete;
  virtual ~Behaviour() = default;

  virtual void visit(Host& host) = 0;
};

struct BehaviourKind {
  std::string_view name;  ///< used in HostGroup::conduct; lower case with hyphens
  std::string_view what;  ///< a one-sentence description
  std::unique_ptr<Behaviour> (*begin)() = nullptr;
};

template <class Kind>
[[nodiscard]] constexpr BehaviourKind behaviour_of(std::string_view name, std::string_view what) {
  return {name, what, []() -> std::unique_ptr<Behaviour> { return std::make_unique<Kind>(); }};
}

/// The behaviours that this module provides: theft, withholding orders and under-reporting usage.
[[nodiscard]] std::span<const BehaviourKind> builtin_behaviours();

// Names from version 0.2.
template <class Kind>
[[nodiscard]] constexpr BehaviourKind conduct_of(std::string_view name, std::string_view what) {
  return behaviour_of<Kind>(name, what);
}

[[nodiscard]] inline std::span<const BehaviourKind> own_conducts() {
  return builtin_behaviours();
}

}  // namespace daymark::twin
