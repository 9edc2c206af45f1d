#include <algorithm>

#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "daymark/governor/governor_testing.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/charter/outside_control.h"
#include "daymark/order/charter/owner_profile.h"

namespace daymark::order {

namespace {

/// Compares the answer with what a real governor and its verifier do.
struct OwnerControl : ::testing::TestWithParam<Edition> {
  using Device = governor::testing::Device;
  using Standing = governor::Standing;

  void use_profile() {
    CharterSpec spec = next_revision(world.charter()).value();
    spec.quorums.clear();
    apply_owner_profile(spec);
    profile = charter_new(spec, world.random()).value();
    world.set_charter(parse_charter(profile).value());
  }

  void set_quorum(OrderKind kind, std::string_view text) {
    Charter source = world.source();
    source.quorums.at(static_cast<std::size_t>(kind)) = text;
    world.set_charter(source);
  }

  OrderFile draft(OrderKind kind) {
    const testing::Chip chip = testing::World::chip(1);
    if (kind == OrderKind::suspend) return world.suspend_fleet(days(2));
    if (kind == OrderKind::policy) return world.policy({{"train", Digest{1}}});
    if (kind == OrderKind::firmware) return world.firmware(Digest{2}, 2);
    if (kind == OrderKind::amend) return world.amend(world.successor());
    if (kind == OrderKind::transfer) {
      return world.transfer({chip.id, 2, Digest{3}}, chip, world.other_fleet());
    }
    const std::array leaves{testing::encoded(testing::licence_for(chip, {}, world.now, days(1)))};
    std::vector<testing::LeafDelivery> deliveries;
    return world.batch(leaves, deliveries);
  }

  /// Tries every set of signers without the owner, which is party 0.
  bool verifies_without_owner(OrderKind kind) {
    const OrderFile unsigned_order = draft(kind);
    const auto parties = world.charter().party_list();
    for (unsigned set = 2; set < 1U << parties.size(); set += 2) {
      OrderFile file = unsigned_order;
      for (std::size_t i = 0; i < parties.size(); ++i)
        if ((set >> i & 1U) != 0) world.sign(file, {std::string(parties[i].name)});
      if (prove_order(world.prove(file, {}).message(), world.charter(), *scratch)) return true;
    }
    return false;
  }

  static bool works_for_twelve_days(Device& gpu, void (Device::*pass_time)(Millis)) {
    for (int day = 0; day < 12; ++day) {
      (gpu.*pass_time)(days(1));
      if (!gpu.ask()) return false;
    }
    return true;
  }

  [[nodiscard]] OutsideControl answer() const { return outside_control(world.charter()); }

  [[nodiscard]] std::string who(std::string_view what) const {
    for (const OutsidePower& power : answer().powers)
      if (power.what == what) return fmt::to_string(fmt::join(power.who, " "));
    return {};
  }

  static constexpr std::array restrictions{OrderKind::suspend, OrderKind::policy,
                                           OrderKind::firmware, OrderKind::amend};
  std::unique_ptr<ProofScratch> scratch = std::make_unique<ProofScratch>();
  std::vector<Byte> profile;
  testing::World world{1, GetParam()};
};

TEST_P(OwnerControl, TheProfileIsFairAndSurvivesAnAmendment) {
  EXPECT_FALSE(answer().orders_need_owner);
  EXPECT_EQ(who("suspend"), "maker regulator-a regulator-b");
  use_profile();
  EXPECT_TRUE(judge_charter(world.charter(), world.now).findings.empty());
  EXPECT_TRUE(answer().owner_controlled);
  CharterSpec spec = next_revision(world.charter()).value();
  const auto added = crypto::public_keys(crypto::generate_keys("regulator-c", world.random()));
  spec.parties.push_back({Role::regulator, added, {}});
  const std::vector<Byte> next = charter_new(spec, world.random()).value();
  EXPECT_TRUE(outside_control(parse_charter(next).value()).owner_controlled);
}

TEST_P(OwnerControl, AllOtherPartiesTogetherCannotRestrict) {
  use_profile();
  Device gpu(world);
  gpu.enrol();
  for (const OrderKind kind : restrictions) {
    const OrderFile file = draft(kind);
    const auto signed_by = [&](std::initializer_list<std::string> names) {
      return governor::testing::verdict(gpu.apply(world.prove(file, names)));
    };
    EXPECT_EQ(signed_by({"maker", "regulator-a", "regulator-b", "authority"}), "order_quorum");
    EXPECT_EQ(signed_by({"owner", "authority"}), "order_quorum");
    EXPECT_EQ(signed_by({"owner", "maker"}), "ok") << name_of(kind);
  }
}

TEST_P(OwnerControl, TheAnswerAgreesWithTheVerifierForAnyQuorum) {
  for (const OrderKind kind : {OrderKind::suspend, OrderKind::policy, OrderKind::firmware,
                               OrderKind::amend, OrderKind::transfer, OrderKind::license}) {
    use_profile();
    const testing::Logged valid = world.prove(draft(kind), {"owner", "maker"});
    ASSERT_TRUE(prove_order(valid.message(), world.charter(), *scratch)) << name_of(kind);
    for (const char* const quorum :
         {"quorum none", "quorum maker", "group g all owner maker\nquorum g",
          "group g 2 owner maker regulator-b\nquorum g",
          "group g all maker authority\ngroup h any g regulator-a\nquorum h"}) {
      use_profile();
      set_quorum(kind, quorum);
      const bool verifies = verifies_without_owner(kind);
      EXPECT_EQ(!who(name_of(kind)).empty(), verifies) << name_of(kind) << ": " << quorum;
      EXPECT_EQ(answer().owner_controlled, !verifies) << name_of(kind) << ": " << quorum;
    }
  }
}

TEST_P(OwnerControl, SilenceStopsAGpuOnlyWhereTheAnswerSaysSo) {
  for (const bool has_profile : {false, true}) {
    if (has_profile) use_profile();
    EXPECT_EQ(who("silence").empty(), has_profile);
    for (const auto pass_time : {&Device::live, &Device::wait}) {  // with and without beacons
      Device gpu(world);
      gpu.enrol();
      gpu.license();
      EXPECT_EQ(works_for_twelve_days(gpu, pass_time), has_profile);
      const Standing waived = GetParam() < Edition::third ? Standing::observing : Standing::grace;
      EXPECT_EQ(gpu.standing(), has_profile ? waived : Standing::lapsed);
    }
  }
}

TEST_P(OwnerControl, TheLicenceKeyCanLimitAGpuAndBeforeTheThirdEditionStopIt) {
  use_profile();
  EXPECT_EQ(who("license"), "authority");
  const bool can_deny = GetParam() < Edition::third;
  EXPECT_EQ(who("denial"), can_deny ? "authority" : "");
  Device gpu(world);
  gpu.enrol();
  gpu.license({.cluster_max = 2});
  EXPECT_EQ(governor::testing::verdict(gpu.ask(3)), "gov_cluster");
  ASSERT_TRUE(gpu.try_license({.denial = "export review"}));
  gpu.live(days(12));
  EXPECT_EQ(governor::testing::verdict(gpu.ask()), can_deny ? "gov_denied" : "ok");
  gpu.wait(world.charter().silence.lapsed_longest);
  EXPECT_EQ(gpu.standing(), Standing::observing);
}

TEST_P(OwnerControl, NamesWhoCanLocateExceptTheOwner) {
  Charter source = world.source();
  source.beacon_count = 3;
  source.parties[3].reads = 0;
  source.beacons[0].operator_name = "owner.east";
  source.beacons[1].operator_name = "maker";
  world.set_charter(source);
  EXPECT_EQ(who("round_trips"), "maker op-2");
  EXPECT_EQ(who("receipts"), "authority log.daymark.example");
  EXPECT_EQ(who("disclosure"), "maker regulator-a authority");
  const auto sentences = outside_control_sentences(answer(), Language::traditional_chinese);
  EXPECT_TRUE(std::ranges::any_of(sentences, [](auto& s) { return s.ends_with("maker、op-2。"); }));
}

INSTANTIATE_TEST_SUITE_P(Editions, OwnerControl,
                         ::testing::Values(Edition::first, Edition::second, Edition::third));

}  // namespace

}  // namespace daymark::order
