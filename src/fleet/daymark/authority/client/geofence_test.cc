// A geofence keeps its meaning through amendments, and its signers see its zone (PROTOCOL §14.6).
#include "daymark/order/geofence.h"

#include <gtest/gtest.h>

#include "daymark/authority/client/client_testing.h"
#include "daymark/authority/client/geofence_check.h"
#include "daymark/authority/client/geofence_review.h"
#include "daymark/authority/licences/geofences.h"

namespace daymark::client {

namespace {

using testing::verdict;
using testing::World;

class GeofenceTest : public testing::ClientTest {
 protected:
  GeofenceTest() { enrol(*served, 1); }

  /// One alternative that needs the first two beacons of the charter.
  static nlohmann::json alternative_for(const order::Charter& of, bool has_keys = true) {
    nlohmann::json out{{"needed", 2}};
    for (std::size_t i = 0; i < 2; ++i) {
      const order::BeaconEntry& beacon = of.beacons[i];
      nlohmann::json clause{{"beacon", i}, {"rtt_us", 9000}};
      if (has_keys) {
        clause.update({{"key", to_hex(beacon.key.bytes)},
                       {"operator", beacon.operator_name},
                       {"lat", beacon.place.latitude / 1e7},
                       {"lon", beacon.place.longitude / 1e7}});
      }
      out["clauses"].push_back(clause);
    }
    return out;
  }

  void set_fence(const std::vector<nlohmann::json>& alternatives) {
    nlohmann::json all{{"validity_s", 3600}, {"allowance_teraops", 9}};
    if (!alternatives.empty()) all["fence"] = {{"faults", 1}, {"alternatives", alternatives}};
    terms = all.dump();
  }

  /// Issues a batch, and returns the GPU's licence.
  order::Leaf issue() {
    EXPECT_EQ(renew(*served, {1, ++requests}), 200U);
    license(*served);
    return order::parse_leaf(server.leaf(World::chip(1).id).value().value().leaf).value();
  }

  void wait_for_notice() { world().now = world().now + world().charter().bounds.notice + hours(1); }

  order::Charter with_new_beacon(std::size_t position) {
    order::Charter out = world().successor();
    out.beacons[position].key = World::chip(77).key;
    return out;
  }

  Outcome<std::vector<GeofenceConflict>> check(const order::Charter& next, bool ends = false) {
    const std::vector<Byte> encoded = order::testing::encoded(next);
    return check_geofences(server,
                           {world().charter(), order::parse_charter(encoded).value(), ends, terms});
  }

  /// Submits the amendment without any check, and waits until it is in force.
  void amend(const order::Charter& next) {
    ASSERT_EQ(submit(*served, world().amend(next), {"owner", "regulator-a"}).status, 200U);
    wait_for_notice();
    world().set_charter(next);
  }

  std::string problem() {
    authority::Authority& at = served->authority();
    const auto lock = at.lock();
    return authority::Geofences(at.records(), at.orders().charters(), world().now)
        .problem_in(terms)
        .value();
  }

  std::uint64_t requests = 0;
};

TEST_F(GeofenceTest, EachChangeOfItsBeaconsIsAConflict) {
  set_fence({alternative_for(world().charter())});
  const order::Fence fence = issue().fence;
  const auto conflict = [&](const auto& change) {
    order::Charter next = world().successor();
    change(next);
    return order::amendment_conflict(fence, world().charter(), next);
  };
  EXPECT_TRUE(conflict([](auto& next) { next.beacons[1].key = {}; }).contains("beacon-1"));
  EXPECT_TRUE(conflict([](auto& next) { ++next.beacons[0].place.latitude; }).contains("moves"));
  EXPECT_TRUE(conflict([](auto& next) {
                next.beacons[0].operator_name = "op-1";
              }).contains("one operator"));
  EXPECT_TRUE(conflict([](auto& next) { next.faults = 2; }).contains("raises to 2"));
  EXPECT_EQ(conflict([](auto& next) { next.faults = 0; }), "");
  EXPECT_EQ(conflict([](auto& next) { next.beacon_count = 2; }), "");
  EXPECT_EQ(conflict([](auto& next) { std::swap(next.beacons[0], next.beacons[2]); }), "");
}

TEST_F(GeofenceTest, ItCountsInTheTermsWhenAnnouncedAndWhenHeld) {
  const order::Charter next = with_new_beacon(0);
  const auto refusal = [&] { return check(next) ? "" : check(next).error().detail; };
  EXPECT_EQ(refusal(), "");
  set_fence({alternative_for(world().charter())});
  EXPECT_TRUE(refusal().contains("is in the licence terms, and it needs the beacon beacon-0"));
  EXPECT_EQ(verdict(check(with_new_beacon(2))), "ok");
  issue();
  set_fence({});
  EXPECT_TRUE(refusal().contains("is announced to 1 GPU for")) << refusal();
  license(*served);
  EXPECT_NE(refusal(), "") << "the GPU has not asked for the licence without the geofence";
  wait_for_notice();
  EXPECT_TRUE(refusal().contains("is in the licences of 1 GPU")) << refusal();
  issue();
  EXPECT_EQ(refusal(), "");
}

TEST_F(GeofenceTest, NoAmendmentChangesTheBeaconsOfALicence) {
  for (const bool has_keys : {false, true}) {
    set_fence({alternative_for(world().charter(), has_keys)});
    const Digest before = order::fence_id(issue().fence);
    order::Charter next = world().successor();
    std::swap(next.beacons[0], next.beacons[2]);
    amend(next);
    EXPECT_EQ(order::fence_id(issue().fence), before);
    EXPECT_EQ(problem(), "");
  }
  // An amendment that bypassed the check is reported, and the batch is still issued.
  const Digest before = order::fence_id(issue().fence);
  amend(with_new_beacon(1));
  EXPECT_EQ(order::fence_id(issue().fence), before);
  EXPECT_TRUE(problem().contains("cannot be met"));
}

TEST_F(GeofenceTest, ItEndsOnlyWithTheAmendmentThatWasMeantToEndIt) {
  set_fence({alternative_for(world().charter())});
  const order::Charter next = with_new_beacon(0);
  EXPECT_EQ(check(next, true).value().size(), 1U);
  EXPECT_TRUE(issue().has_fence) << "the amendment is not logged";
  EXPECT_EQ(verdict(check(next)), "locate_fence_amendment") << "each signer must choose it";
  ASSERT_EQ(submit(*served, world().amend(next), {"owner", "regulator-a"}).status, 200U);
  EXPECT_FALSE(issue().has_fence);
  EXPECT_TRUE(problem().contains("was ended by an amendment"));
}

TEST_F(GeofenceTest, ItCannotBeEndedAfterTheAmendmentWasSigned) {
  set_fence({alternative_for(world().charter())});
  const order::Charter next = with_new_beacon(0);
  ASSERT_EQ(submit(*served, world().amend(next), {"owner", "regulator-a"}).status, 200U);
  EXPECT_TRUE(check(next, true).value().empty());
  EXPECT_TRUE(issue().has_fence);
  EXPECT_TRUE(problem().contains("pending amendment"));
}

TEST_F(GeofenceTest, ASuccessorCountsOnceItWillStartBeforeTheAmendment) {
  const order::Charter next = with_new_beacon(0);
  set_fence({alternative_for(world().charter())});
  issue();
  nlohmann::json later = alternative_for(next);
  later["next"] = {
      {"revision", next.revision}, {"beacons", to_hex(order::beacons_id(next))}, {"faults", 1}};
  set_fence({alternative_for(world().charter()), later});
  issue();
  EXPECT_EQ(verdict(check(next)), "locate_fence_amendment") << "it waits for the announced one";
  wait_for_notice();
  EXPECT_EQ(verdict(check(next)), "locate_fence_amendment") << "it has not been issued since";
  const order::Fence both = issue().fence;
  EXPECT_TRUE(order::can_be_met(both, world().charter()) && order::can_be_met(both, next));
  EXPECT_EQ(verdict(check(with_new_beacon(1))), "locate_fence_amendment");
  EXPECT_EQ(verdict(check(next)), "ok");
  const order::Charter before = world().source();
  amend(next);
  const order::Fence after = issue().fence;
  EXPECT_TRUE(order::can_be_met(after, next));
  EXPECT_FALSE(order::can_be_met(after, before));
  EXPECT_EQ(problem(), "");
}

TEST_F(GeofenceTest, ASignerChecksTheStatedZoneAgainstTheLimits) {
  const auto reviewed = [&](const nlohmann::json& zone) {
    nlohmann::json alternative = alternative_for(world().charter());
    if (!zone.is_null()) alternative["zone"] = zone;
    set_fence({alternative});
    return *GeofenceReview(server, world().charter(),
                           DAYMARK_SOURCE_DIR "/data/borders/countries.txt")
                .of(issue());
  };
  EXPECT_TRUE(reviewed(nullptr).label.ends_with("no zone stated"));
  EXPECT_TRUE(reviewed(nullptr).details.contains("within 1350 km of"));
  const ReviewedGeofence honest = reviewed({{"name", "anything"}, {"not_countries", {"CN"}}});
  EXPECT_EQ(honest.zone, "not in CN");
  EXPECT_EQ(honest.is_proven, true);
  const ReviewedGeofence wrong = reviewed({{"name", "not in DE"}, {"not_countries", {"DE"}}});
  EXPECT_EQ(wrong.is_proven, false);
  EXPECT_TRUE(wrong.label.contains("do NOT prove"));
  EXPECT_EQ(reviewed({{"name", "in site"}, {"polygons", true}}).is_proven, std::nullopt);
}

TEST_F(GeofenceTest, AMalformedKeyOrZoneIsNamed) {
  const nlohmann::json good = alternative_for(world().charter());
  for (const auto& [pointer, value] :
       std::map<std::string, nlohmann::json>{{"/clauses/0/key", "00"},
                                             {"/clauses/0/lat", 91},
                                             {"/clauses/1/operator", 1},
                                             {"/zone/name", 1},
                                             {"/next/revision", -1}}) {
    nlohmann::json bad = good;
    bad[nlohmann::json::json_pointer(pointer)] = value;
    set_fence({bad});
    const auto parsed = authority::parse_terms(terms, world().charter());
    ASSERT_FALSE(parsed) << pointer;
    EXPECT_TRUE(parsed.error().detail.contains(pointer.substr(pointer.rfind('/') + 1))) << pointer;
  }
}

}  // namespace

}  // namespace daymark::client
