#include "daymark/agent/beacon_mesh.h"

#include <string>

#include <gtest/gtest.h>

#include "daymark/governor/governor_testing.h"

namespace daymark::agent {

namespace {

TEST(BeaconMesh, TheBeaconAndItsPeersMustMatchTheCharter) {
  using governor::testing::verdict;
  const order::testing::World world;
  beacon::BeaconSettings self;
  self.key = world.beacon_key(0);
  self.place = world.charter().beacons[0].place;
  const auto with_peer = [&](const std::string& peer) {
    return mesh_options(self, {&peer, 1}, world.charter(), "charter");
  };
  const beacon::MeshPeer peer = with_peer("beacon-2=127.0.0.1:7").value().peers.at(0);
  EXPECT_EQ(peer.beacon.key, world.charter().beacons[2].key);
  EXPECT_EQ(peer.address, "127.0.0.1:7");
  EXPECT_EQ(verdict(with_peer("beacon-2")), "usage_wrong");
  EXPECT_EQ(verdict(with_peer("beacon-0=127.0.0.1:7")), "mesh_peer");
  EXPECT_EQ(verdict(with_peer("unknown=127.0.0.1:7")), "mesh_peer");
  ++self.place.latitude;
  EXPECT_EQ(verdict(with_peer("beacon-2=127.0.0.1:7")), "mesh_place");
  self.key = order::testing::World::chip(1).secret;
  EXPECT_EQ(verdict(with_peer("beacon-2=127.0.0.1:7")), "mesh_beacon");
}

}  // namespace

}  // namespace daymark::agent
