// Beacons time a host that answers a stocktake: each runs one session with the answer's own key,
// whose nonce is the digest of what the host signed.
//
// A receipt then shows when the statement existed, and how far from the beacon its key was.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/agent/ranging_client.h"
#include "daymark/base/random.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/ranging/receipt.h"

namespace daymark::inspection {

/// A beacon's receipt as it came, and what it says.
struct TimedStatement {
  std::vector<Byte> receipt;
  ranging::Receipt said;
};

struct BeaconTiming {
  std::string beacon;  ///< its name
  crypto::PublicKey key;
  Outcome<TimedStatement> outcome;  ///< or why the beacon did not time this host
};

/// Lets time pass.
using Pause = std::function<void(Millis)>;

void sleep_for(Millis span);

struct TimingOptions {
  /// A beacon takes a nonce once, so a session can't be run again for a better round trip: it looks
  /// without sleeping from the start.
  agent::RangingPatience session{seconds(1), 4, seconds(15), true};
  /// How often a beacon is asked that has no room now: a whole hall answers at one moment.
  unsigned attempts = 8;
  Pause pause = sleep_for;
};

/// What the host signed, and the key that did.
struct SignedStatement {
  Digest digest{};
  crypto::SecretKey key;
};

/// One beacon after the other, so that no session lengthens another's round trips.
[[nodiscard]] std::vector<BeaconTiming> time_statement(
    const SignedStatement& statement, const std::vector<stocktake::ListeningBeacon>& beacons,
    Random& random, const TimingOptions& patience = {});

/// Farther from the beacon no answer can have come in this time, by the speed of light in vacuum.
[[nodiscard]] double km_most(RoundTripNanos round_trip);

}  // namespace daymark::inspection
