#include "daymark/sim/fleet/fleet_chip.h"

#include <cmath>

#include "daymark/governor/errors.h"
#include "daymark/governor/message.h"
#include "daymark/locate/options.h"
#include "daymark/sim/fleet/ranging_session.h"

namespace daymark::sim {

namespace {

constexpr ledger::Peak peak{TeraOps{1000}};
constexpr RoundTripNanos nearby{1'000'000};

}  // namespace

RoundTripNanos round_trip_between(geo::LatLon a, geo::LatLon b) {
  constexpr double fifth_longer = 1.2;
  constexpr std::int64_t boxes = 500'000;
  const double km = geo::distance(a, b).value / 1000;
  return {boxes + std::llround(fifth_longer * 2 * km / locate::fiber.km_per_ms * 1e6)};
}

FleetChip::FleetChip(std::uint64_t number, const crypto::PublicKey& maker, SteppedClock& clock)
    : clock_(clock),
      random_(number),
      platform_{{random_.draw<32>()}, maker, {}, Level::host_signed, peak},
      key_(crypto::ed25519_public(platform_.chip)),
      id_(crypto::chip_id(key_)),
      client_([this](ByteView request) { return exchange(request); }) {}

Result<void> FleetChip::restart() {
  governor_ = std::make_unique<governor::Governor>(platform_, slots_, random_);
  return governor_->start(clock_.tick());
}

Outcome<std::vector<Byte>> FleetChip::exchange(ByteView request) {
  std::vector<Byte> answer(governor::response_size_max);
  DAYMARK_TRY(const ByteView written,
              about(governor_->handle(clock_.tick(), request, answer), "governor"));
  answer.resize(written.size());
  return answer;
}

void FleetChip::range(std::span<const FleetBeacon> beacons) {
  rangings_.clear();
  for (std::size_t i = 0; i < beacons.size(); ++i) {
    if (beacons[i].silent) continue;
    // The session fails if the chip is not enrolled or is under another charter.
    (void)range_with(i, beacons[i]);
  }
}

Outcome<void> FleetChip::range_with(std::size_t index, const FleetBeacon& beacon) {
  const auto number = static_cast<std::uint8_t>(index);
  const RangingSession session{number, round_trip_to(beacon.place), clock_.now()};
  DAYMARK_TRY(const std::vector<Byte> message,
              run_ranging_session(client_, beacon, session, random_));
  DAYMARK_TRY([[maybe_unused]] const auto reading, client_.accept_receipt(number, message));
  rangings_.push_back(message);
  return {};
}

RoundTripNanos FleetChip::round_trip_to(const order::PlaceE7& beacon) const {
  constexpr double degree = 1e-7;
  const auto there = geo::LatLon::of(degree * beacon.latitude, degree * beacon.longitude);
  return place && there ? round_trip_between(*place, *there) : nearby;
}

void FleetChip::add_agent(const authority::ChipServices& authority) {
  agent::AgentPeers peers;
  peers.governor = &client_;
  peers.authority = &authority;
  peers.clock = &clock_;
  peers.random = &random_;
  agents_.push_back(std::make_unique<agent::Agent>(agent::AgentOptions{}, std::move(peers)));
}

void FleetChip::run_agents() {
  for (const auto& agent : agents_)
    (void)agent->cycle();
}

bool FleetChip::works() {
  governor::PermitRequest job;
  job.job.bytes.front() = 1;
  job.program_name = "trainer";
  // An allowlist with a single program needs no inclusion path.
  job.proofs.front().size = TreeSize{1};
  job.proof_count = 1;
  job.duration = minutes(1);
  const bool granted = client_.permit(job).has_value();
  if (granted) (void)client_.end_permit(job.job);
  return granted;
}

governor::Standing FleetChip::standing() {
  (void)governor_->advance(clock_.tick());
  return governor_->judgement().standing;
}

}  // namespace daymark::sim
