// A ranging session between a real governor and a simulated beacon, without a network.
#pragma once

#include <cstdint>
#include <vector>

#include "daymark/governor/client.h"
#include "daymark/sim/fleet/fleet_chip.h"

namespace daymark::sim {

struct RangingSession {
  std::uint8_t beacon_index = 0;  ///< The beacon's position in the charter.
  RoundTripNanos round_trip;      ///< What the beacon measures.
  UnixMillis now;
};

/// Runs the handshake and one challenge, and returns the beacon's signed receipt. The caller
/// delivers it with Client::accept_receipt. Errors: those of the governor.
[[nodiscard]] Outcome<std::vector<Byte>> run_ranging_session(governor::Client& chip,
                                                             const FleetBeacon& beacon,
                                                             const RangingSession& session,
                                                             Random& random);

}  // namespace daymark::sim
