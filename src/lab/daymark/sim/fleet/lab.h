// A test network for location attacks: real beacon servers on loopback, relays that add the delay
// of real distances, and chips that run the governor's timekeeper.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "daymark/agent/ranging_client.h"
#include "daymark/beacon/delay_relay.h"
#include "daymark/beacon/server.h"
#include "daymark/crypto/random.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/governor/timekeeper.h"

namespace daymark::sim {

/// The location and time functions of a chip: a governor::Timekeeper behind the agent's interface.
/// It can be made to respond slowly or to guess its responses.
class LabChip final : public agent::GovernorPort {
 public:
  /// `charter` must outlive it.
  LabChip(const order::Charter& charter, const crypto::SecretKey& key);

  [[nodiscard]] Outcome<std::vector<Byte>> open(std::size_t beacon) override;
  [[nodiscard]] Outcome<void> accept(std::size_t beacon, ByteView welcome) override;
  [[nodiscard]] Outcome<ranging::AnswerTag> answer(std::size_t beacon, std::uint32_t number,
                                                   const ranging::Challenge& challenge) override;
  [[nodiscard]] Outcome<void> deliver(std::size_t beacon, ByteView receipt) override;

  /// The governor's current result for the geofence.
  [[nodiscard]] governor::FenceResult fence(const order::Fence& fence);

  [[nodiscard]] governor::Now now() { return time_.at(clock_.tick()); }

  Millis slowness{0};    ///< delay before each response
  bool guesses = false;  ///< responds with random tags

 private:
  const order::Charter& charter_;
  crypto::SecretKey key_;
  SystemClock clock_;
  crypto::SystemRandom random_;
  governor::Timekeeper time_;
};

/// The kind of server that responds in place of a beacon in the charter.
enum class LabBeacon { honest, lying, wrong_place, impostor, wrong_time };

/// Three beacons of three operators, each available in every LabBeacon variant. Chips can be at the
/// home location or at given distances from it.
class Lab {
 public:
  /// Errors: those of the beacons and relays.
  [[nodiscard]] static Outcome<std::unique_ptr<Lab>> open(const std::vector<double>& away_km);

  Lab(const Lab&) = delete;
  Lab& operator=(const Lab&) = delete;
  Lab(Lab&&) = delete;
  Lab& operator=(Lab&&) = delete;
  ~Lab();

  static constexpr std::size_t beacons = 3;
  static constexpr std::uint32_t faults = 1;

  [[nodiscard]] const order::Charter& charter() const { return charter_; }

  /// A geofence of within_km around home, which needs at least two of three limits to hold.
  [[nodiscard]] const order::Fence& fence() const { return fence_; }

  [[nodiscard]] geo::LatLon home() const;
  [[nodiscard]] double within_km() const;

  /// The address at which a chip at location `place` (0 is home) reaches a beacon.
  [[nodiscard]] std::string route(std::size_t place, std::size_t beacon,
                                  LabBeacon kind = LabBeacon::honest) const;

  /// The same, but through a relay at home.
  [[nodiscard]] std::string relayed(std::size_t place, std::size_t beacon) const;

  /// The beacon's own address, which adds no delay.
  [[nodiscard]] net::Endpoint direct(std::size_t beacon) const;

 private:
  Lab() = default;

  struct Served;

  void add_charter();
  [[nodiscard]] Outcome<void> add_fence();
  [[nodiscard]] Outcome<void> serve(std::size_t beacon, LabBeacon kind);
  [[nodiscard]] Outcome<void> serve_all(std::size_t beacon);
  void add_paths(const geo::LatLon& place, std::size_t beacon, beacon::RelayOptions& out) const;
  [[nodiscard]] Outcome<void> connect(const std::vector<double>& away_km);
  [[nodiscard]] Outcome<void> connect_boxes(const std::vector<geo::LatLon>& places);
  [[nodiscard]] Outcome<void> start(const beacon::RelayOptions& options);

  SystemClock clock_;
  crypto::SystemRandom random_;
  order::Charter charter_;
  order::Fence fence_;
  std::map<std::pair<std::size_t, LabBeacon>, std::unique_ptr<Served>> served_;
  std::vector<std::unique_ptr<beacon::DelayRelay>> relays_;
  std::vector<std::jthread> threads_;
};

}  // namespace daymark::sim
