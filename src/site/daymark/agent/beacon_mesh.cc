#include "daymark/agent/beacon_mesh.h"

#include <algorithm>
#include <cstdint>
#include <vector>

#include "daymark/agent/ranging_client.h"
#include "daymark/base/errors.h"
#include "daymark/net/endpoint.h"
#include "daymark/ranging/errors.h"

namespace daymark::agent {

namespace {

/// Presents a beacon's session to the ranging client as if it were a governor.
class PeerPort final : public GovernorPort {
 public:
  explicit PeerPort(beacon::PeerSession& session) : session_(session) {}

  Outcome<std::vector<Byte>> open(std::size_t) override { return session_.open(); }

  Outcome<void> accept(std::size_t, ByteView welcome) override { return session_.accept(welcome); }

  Outcome<ranging::AnswerTag> answer(std::size_t, std::uint32_t number,
                                     const ranging::Challenge& challenge) override {
    return session_.answer(number, challenge);
  }

  Outcome<void> deliver(std::size_t, ByteView receipt) override {
    return session_.deliver(receipt);
  }

 private:
  beacon::PeerSession& session_;
};

Outcome<beacon::MeshPeer> parse_mesh_peer(const std::string& text, const order::Charter& charter,
                                          const crypto::PublicKey& self) {
  const std::size_t split = text.find('=');
  if (split == std::string::npos) {
    return refuse(errc::usage_wrong, "--peer", "Expected NAME=HOST:PORT, not " + text);
  }
  const std::string name = text.substr(0, split);
  const std::string address = text.substr(split + 1);
  DAYMARK_CHECK(about(net::parse_endpoint(address), address));
  const auto beacons = charter.beacon_list();
  const auto found = std::ranges::find(beacons, name, &order::BeaconEntry::name);
  if (found == beacons.end() || found->key == self) return refuse(errc::mesh_peer, name);
  return beacon::MeshPeer{*found, address};
}

}  // namespace

Outcome<beacon::MeshOptions> mesh_options(const beacon::BeaconSettings& self,
                                          std::span<const std::string> peers,
                                          const order::Charter& charter,
                                          const std::string& charter_name) {
  const auto beacons = charter.beacon_list();
  const crypto::PublicKey key = crypto::ed25519_public(self.key);
  const auto entry = std::ranges::find(beacons, key, &order::BeaconEntry::key);
  if (entry == beacons.end()) return refuse(errc::mesh_beacon, charter_name);
  if (entry->place != self.place) return refuse(errc::mesh_place, charter_name);
  beacon::MeshOptions out{self.key, self.place, {}, {}};
  for (const std::string& text : peers) {
    DAYMARK_TRY(out.peers.emplace_back(), parse_mesh_peer(text, charter, key));
  }
  return out;
}

Outcome<void> range_peer(const std::string& address, beacon::PeerSession& session) {
  // The timeouts are short, because a lost measurement is repeated in the next round.
  RangingPatience patience{Millis{500}, 3, seconds(5)};
  patience.busy = true;  // The key and the socket are both in this process.
  PeerPort port(session);
  DAYMARK_CHECK(range_with({0, address}, port, patience));
  return {};
}

}  // namespace daymark::agent
