// A chip of a SmallFleet: the real governor, reached through its message interface, and the agent
// of its host.
#pragma once

#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/crypto/random.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/governor/governor.h"
#include "daymark/sim/fleet/memory_slots.h"
#include "daymark/sim/fleet/stepped_clock.h"

namespace daymark::sim {

/// A simulated beacon.
struct FleetBeacon {
  crypto::SecretKey key;
  order::PlaceE7 place;
  Millis lie{};  ///< added to the time that it signs
  bool silent = false;
};

/// Models fibre that is 20 % longer than the shortest path, plus 0.5 ms in network equipment.
[[nodiscard]] RoundTripNanos round_trip_between(geo::LatLon a, geo::LatLon b);

/// Not thread-safe. The objects passed by reference must outlive it.
class FleetChip {
 public:
  /// `number` determines the chip's key.
  FleetChip(std::uint64_t number, const crypto::PublicKey& maker, SteppedClock& clock);

  FleetChip(const FleetChip&) = delete;
  FleetChip& operator=(const FleetChip&) = delete;
  FleetChip(FleetChip&&) = delete;
  FleetChip& operator=(FleetChip&&) = delete;
  ~FleetChip() = default;

  [[nodiscard]] const ChipId& id() const { return id_; }

  [[nodiscard]] const crypto::PublicKey& key() const { return key_; }

  [[nodiscard]] governor::Client& client() { return client_; }

  /// Restarts the governor, which loses all unsaved state. Errors: those of Governor::start.
  [[nodiscard]] Result<void> restart();

  /// Runs one ranging session with each beacon that is available.
  void range(std::span<const FleetBeacon> beacons);

  /// Starts an agent for this chip. Call it again to simulate a second agent started by mistake.
  void add_agent(const authority::ChipServices& authority);

  /// Stops all of the chip's agents.
  void end_agents() { agents_.clear(); }

  /// Runs one cycle of each agent. Failures are left in the agent's state.
  void run_agents();

  /// Whether a small job would start now.
  [[nodiscard]] bool works();
  [[nodiscard]] governor::Standing standing();

  [[nodiscard]] const governor::State& state() const { return governor_->state(); }

  /// The receipts that the beacons signed in the last call of range().
  [[nodiscard]] const std::vector<std::vector<Byte>>& rangings() const { return rangings_; }

  /// The chip's location (see round_trip_between). If unset, every round trip takes 1 ms.
  std::optional<geo::LatLon> place;

 private:
  [[nodiscard]] Outcome<std::vector<Byte>> exchange(ByteView request);
  [[nodiscard]] Outcome<void> range_with(std::size_t index, const FleetBeacon& beacon);
  [[nodiscard]] RoundTripNanos round_trip_to(const order::PlaceE7& beacon) const;

  SteppedClock& clock_;
  crypto::SeededRandom random_;
  governor::Platform platform_;
  crypto::PublicKey key_;
  ChipId id_;
  MemorySlots slots_;
  std::unique_ptr<governor::Governor> governor_;
  governor::Client client_;
  std::vector<std::unique_ptr<agent::Agent>> agents_;
  std::vector<std::vector<Byte>> rangings_;
};

}  // namespace daymark::sim
