// A witness of a simulated fleet: the real witness logic, called without a socket.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "daymark/net/witness_client.h"
#include "daymark/sim/fleet/stepped_clock.h"
#include "daymark/tlog/witness.h"

namespace daymark::sim {

/// Keeps the newest cosigned head of each log in memory.
class MemoryWitnessStore final : public tlog::WitnessStore {
 public:
  [[nodiscard]] Outcome<std::optional<tlog::CosignedHead>> latest(
      const std::string& origin) override;
  [[nodiscard]] Outcome<void> record(const std::string& origin,
                                     const tlog::CosignedHead& head) override;

 private:
  std::map<std::string, tlog::CosignedHead> heads_;
};

/// A mirror's archive that claims to have every entry. The log is in the same process, so nothing
/// has to be copied.
class CompleteArchive final : public tlog::MirrorArchive {
 public:
  bool stored_through(std::string_view /*origin*/, const tlog::TreeHead& /*head*/) override {
    return true;
  }
};

/// Not thread-safe.
struct FleetWitness {
  /// With a `mirror` key, the witness is also a mirror. `truth` must outlive it.
  FleetWitness(const tlog::NoteSigner& key, std::optional<tlog::NoteSigner> mirror, Clock& truth);

  /// Does what net::request_cosignature does over HTTP. Errors: errc::net_timeout while the witness
  /// is silent, errc::net_witness_refused, and those of a malformed request.
  [[nodiscard]] Outcome<std::string> cosign(const net::WitnessPeer& peer,
                                            const net::CosignatureRequest& request);

  SkewedClock clock;
  MemoryWitnessStore heads;
  CompleteArchive entries;
  tlog::Witness witness;
  bool silent = false;
};

}  // namespace daymark::sim
