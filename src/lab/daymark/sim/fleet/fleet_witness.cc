#include "daymark/sim/fleet/fleet_witness.h"

#include <utility>
#include <vector>

#include "daymark/net/errors.h"

namespace daymark::sim {

Outcome<std::optional<tlog::CosignedHead>> MemoryWitnessStore::latest(const std::string& origin) {
  const auto found = heads_.find(origin);
  return found == heads_.end() ? std::optional<tlog::CosignedHead>{} : std::optional(found->second);
}

Outcome<void> MemoryWitnessStore::record(const std::string& origin,
                                         const tlog::CosignedHead& head) {
  heads_[origin] = head;
  return {};
}

FleetWitness::FleetWitness(const tlog::NoteSigner& key, std::optional<tlog::NoteSigner> mirror,
                           Clock& truth)
    : clock(truth),
      witness(key, heads, clock,
              mirror ? tlog::MirrorRole{&entries, std::move(mirror)} : tlog::MirrorRole{}) {}

Outcome<std::string> FleetWitness::cosign(const net::WitnessPeer& peer,
                                          const net::CosignatureRequest& request) {
  if (silent) return refuse(errc::net_timeout, peer.url);
  DAYMARK_TRY(const tlog::VerifierKey key, about(tlog::parse_vkey(peer.vkey), peer.url));
  DAYMARK_TRY(const tlog::Checkpoint checkpoint,
              about(tlog::parse_checkpoint(request.checkpoint), peer.url));
  // If the caller's idea of the witness's size is wrong, status 409 reports the right one.
  TreeSize older = request.known_size;
  for (int attempt = 0; attempt < 2; ++attempt) {
    std::vector<Digest> path;
    if (older.value > 0 && older < checkpoint.head.size) {
      DAYMARK_TRY(path, about(request.consistency(older, checkpoint.head.size), peer.url));
    }
    const tlog::WitnessAnswer answer =
        witness.add_checkpoint(tlog::make_add_checkpoint(older, path, request.checkpoint));
    if (answer.status == 200) {
      return about(tlog::accept_cosignatures(request.checkpoint, answer.body, key), peer.url);
    }
    if (answer.status != 409) break;
    DAYMARK_TRY(older, about(tlog::parse_witness_size(answer.body), peer.url));
  }
  return refuse(errc::net_witness_refused, peer.url);
}

}  // namespace daymark::sim
