// Has beacons measure a host that answers a stocktake. Each beacon runs one session with the
// answer's key, and the session's nonce is the digest of the signed statement.
//
// A receipt then shows when the statement existed, and how far its key was from the beacon.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/agent/ranging_client.h"
#include "daymark/base/random.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/ranging/receipt.h"

namespace daymark::inspection {

/// A beacon's receipt, both encoded and parsed.
struct TimedStatement {
  std::vector<Byte> receipt;
  ranging::Receipt said;
};

struct BeaconTiming {
  std::string beacon;  ///< The beacon's name.
  crypto::PublicKey key;
  Outcome<TimedStatement> outcome;  ///< The receipt, or why the measurement failed.
};

/// Sleeps for the given time.
using Pause = std::function<void(Millis)>;

void sleep_for(Millis span);

struct TimingOptions {
  /// A beacon accepts each nonce once, so a session can't be repeated to get a shorter round trip.
  /// It therefore busy-polls from the start.
  agent::RangingPatience session{seconds(1), 4, seconds(15), true};
  /// How often to try a busy beacon. All hosts of a site tend to answer at the same moment.
  unsigned attempts = 8;
  Pause pause = sleep_for;
};

/// The digest of the host's signed statement, and the key that signed it.
struct SignedStatement {
  Digest digest{};
  crypto::SecretKey key;
};

/// Contacts the beacons one at a time, so that no session lengthens the round trips of another.
[[nodiscard]] std::vector<BeaconTiming> time_statement(
    const SignedStatement& statement, const std::vector<stocktake::ListeningBeacon>& beacons,
    Random& random, const TimingOptions& patience = {});

/// Returns the greatest distance from the beacon that this round trip allows, at the speed of light
/// in a vacuum.
[[nodiscard]] double km_most(RoundTripNanos round_trip);

}  // namespace daymark::inspection
