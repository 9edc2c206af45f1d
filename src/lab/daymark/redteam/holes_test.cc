// Histories under which the first edition stopped honest chips or let lawful orders come to
// nothing, each with the outcome that the rules promise (docs/spec/protocol.md §2 to §5).
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/order/content_writer.h"
#include "daymark/sim/fleet/small_fleet.h"

namespace daymark::redteam {
namespace {

using governor::Standing;
using order::Charter;
using order::OrderKind;

constexpr std::string_view near_all_beacons =
    R"({"faults":1,"alternatives":[{"needed":1,"clauses":[
        {"beacon":0,"rtt_us":20000},{"beacon":1,"rtt_us":20000},
        {"beacon":2,"rtt_us":20000},{"beacon":3,"rtt_us":20000}]}]})";

/// What FleetChip::works asks for is named "trainer" and has the digest 0.
std::vector<Byte> programs(std::string_view name, Byte digest) {
  Digest program{};
  program.front() = digest;
  order::PolicySource policy;
  policy.programs = {{name, program}};
  return order::write_policy(policy);
}

class HolesTest : public ::testing::Test {
 protected:
  void open(const sim::FleetPlan& plan = {.seed = 7, .chips = 1}) {
    auto opened = sim::SmallFleet::open(plan);
    ASSERT_TRUE(opened) << describe(opened.error());
    fleet_ = *std::move(opened);
    ASSERT_EQ(chip().standing(), Standing::licensed);
  }

  [[nodiscard]] sim::SmallFleet& fleet() { return *fleet_; }

  [[nodiscard]] sim::FleetChip& chip(std::size_t number = 0) { return *fleet_->chips().at(number); }

  void accepted(const sim::OrderSpec& wish, std::initializer_list<std::string_view> names) {
    const auto answer = fleet_->order(wish, names);
    EXPECT_TRUE(answer) << describe(answer.error());
  }

  [[nodiscard]] std::string_view refused(const sim::OrderSpec& wish,
                                         std::initializer_list<std::string_view> names) {
    const auto answer = fleet_->order(wish, names);
    return answer ? std::string_view("accepted") : entry_of(answer.error().error.code).name;
  }

  [[nodiscard]] std::vector<Byte> successor(const std::function<void(Charter&)>& change) {
    auto out = fleet_->successor(change);
    EXPECT_TRUE(out) << describe(out.error());
    return out.value_or(std::vector<Byte>{});
  }

  [[nodiscard]] bool holds(const std::vector<Byte>& charter) {
    const auto held = chip().client().charter();
    return held && *held == charter;
  }

  /// Chips work the whole time.
  void work_for(Millis span) {
    for (Millis passed{}; passed < span; passed = passed + hours(6)) {
      fleet_->wait(hours(6));
      for (const auto& each : fleet_->chips())
        ASSERT_TRUE(each->works()) << "after " << passed.value / 3'600'000 << " hours";
    }
  }

  /// The first chip is suspended for `lasting` from `after` on, to six hours.
  void suspended_from(Millis after, Millis lasting) {
    fleet_->wait(after - hours(6));
    EXPECT_NE(chip().standing(), Standing::suspended);
    fleet_->wait(hours(12));
    EXPECT_EQ(chip().standing(), Standing::suspended);
    fleet_->wait(lasting);
    EXPECT_NE(chip().standing(), Standing::suspended);
  }

  std::unique_ptr<sim::SmallFleet> fleet_;
};

TEST_F(HolesTest, AChipTakenInAfterAnAmendmentIsLicensed) {
  open();
  const std::vector<Byte> next = successor([](Charter& charter) { charter.name = "renamed"; });
  accepted({.kind = OrderKind::amend, .content = next}, {"owner", "regulator-a"});
  work_for(days(4));
  EXPECT_TRUE(holds(next));
  ASSERT_TRUE(fleet().follow(next));
  ASSERT_TRUE(fleet().add_chip());
  work_for(days(12));
  EXPECT_EQ(chip(0).standing(), Standing::licensed);
  EXPECT_EQ(chip(1).standing(), Standing::licensed);
}

TEST_F(HolesTest, OfTwoAmendmentsTheFirstLoggedBinds) {
  open();
  const std::vector<Byte> april = successor([](Charter& charter) { charter.name = "april"; });
  const std::vector<Byte> march = successor([](Charter& charter) { charter.name = "march"; });
  accepted({.kind = OrderKind::amend, .not_before = days(25), .content = april},
           {"owner", "regulator-a"});
  EXPECT_NE(refused({.kind = OrderKind::amend, .content = march}, {"owner", "regulator-a"}),
            "accepted");
  work_for(days(24));
  EXPECT_FALSE(holds(april));
  work_for(days(10));
  EXPECT_TRUE(holds(april));
}

TEST_F(HolesTest, AnnouncedPoliciesKeepNoSuspensionAway) {
  open();
  for (int month = 1; month <= 9; ++month) {
    accepted({.kind = OrderKind::policy,
              .not_before = days(3 * month),
              .content = programs("trainer", 0)},
             {"owner", "maker"});
    fleet().wait(hours(1));
  }
  accepted({.lasting = days(1)}, {"regulator-a", "regulator-b"});
  suspended_from(days(3), days(1));
  work_for(days(8));
}

TEST_F(HolesTest, ABeaconIsSilentWhileTheHostStartsAnew) {
  open();
  fleet().beacons().front().silent = true;
  ASSERT_TRUE(chip().restart());
  work_for(days(16));
}

TEST_F(HolesTest, AnOrderThatWaitsHoldsUpNoResume) {
  open();
  accepted({.lasting = days(4)}, {"regulator-a", "regulator-b"});
  fleet().wait(days(3) + hours(6));
  ASSERT_EQ(chip().standing(), Standing::suspended);
  fleet().silence("north", true);
  fleet().silence("west", true);
  EXPECT_NE(
      refused({.kind = OrderKind::policy, .content = programs("trainer", 0)}, {"owner", "maker"}),
      "accepted")
      << "it is not public yet";
  accepted({.kind = OrderKind::resume}, {"regulator-a", "regulator-b"});
  fleet().wait(hours(6));
  EXPECT_NE(chip().standing(), Standing::suspended);
}

TEST_F(HolesTest, OthersOrdersLeaveADraftFresh) {
  open();
  auto draft = fleet().draft({.lasting = days(1)});
  ASSERT_TRUE(draft);
  fleet().wait(hours(6));
  accepted({.kind = OrderKind::policy, .content = programs("trainer", 0)}, {"owner", "maker"});
  fleet().sign(*draft, {"maker", "regulator-a"});
  const auto answer = fleet().submit(*draft);
  EXPECT_TRUE(answer) << describe(answer.error());
  suspended_from(days(3), days(1));
}

TEST_F(HolesTest, SilenceFreesNobodyFromASuspension) {
  open({.seed = 7, .chips = 1, .adjust = [](order::CharterSpec& spec) {
          spec.silence.action = order::OnSilence::observe;
        }});
  accepted({.lasting = days(10)}, {"regulator-a", "regulator-b"});
  fleet().wait(hours(6));
  chip().end_agents();
  for (sim::FleetBeacon& beacon : fleet().beacons())
    beacon.silent = true;
  ASSERT_TRUE(chip().restart());
  fleet().wait(days(4));
  EXPECT_EQ(chip().standing(), Standing::lapsed) << "it can't know that the notice is over";
  EXPECT_FALSE(chip().works());
}

TEST_F(HolesTest, AFenceWithoutBeaconsLeavesTheNotice) {
  open();
  fleet().issuing = false;
  const auto fenced = fleet().issue({.fence = std::string(near_all_beacons)});
  ASSERT_TRUE(fenced) << describe(fenced.error());
  work_for(days(4));
  ASSERT_TRUE(chip().state().lease.id > 0);
  for (sim::FleetBeacon& beacon : fleet().beacons())
    beacon.silent = true;
  work_for(fleet().charter().bounds.notice - hours(6));
}

TEST_F(HolesTest, ASunsetRenewedLateFreesNobody) {
  open({.seed = 7, .chips = 1, .adjust = [](order::CharterSpec& spec) {
          spec.silence.sunset = spec.silence.sunset - days(2980);
        }});
  fleet().wait(days(14));
  const std::vector<Byte> next = successor(
      [](Charter& charter) { charter.silence.sunset = charter.silence.sunset + days(1000); });
  accepted({.kind = OrderKind::amend, .content = next}, {"owner", "regulator-a"});
  work_for(days(4));
  ASSERT_TRUE(fleet().follow(next));
  work_for(days(8));
  EXPECT_EQ(chip().standing(), Standing::licensed);
  EXPECT_TRUE(holds(next));
}

TEST_F(HolesTest, AListThatForgotAProgramIsMendedAtOnce) {
  open();
  accepted({.kind = OrderKind::policy, .lasting = days(20), .content = programs("other", 1)},
           {"owner", "maker"});
  fleet().wait(days(4));
  EXPECT_FALSE(chip().works());
  accepted({.kind = OrderKind::policy, .lasting = days(1), .content = programs("trainer", 0)},
           {"owner", "maker"});
  work_for(days(8));
}

TEST_F(HolesTest, APolicyEndsByItself) {
  open();
  accepted({.kind = OrderKind::policy, .lasting = days(5), .content = programs("other", 1)},
           {"owner", "maker"});
  fleet().wait(days(4));
  EXPECT_FALSE(chip().works());
  fleet().wait(days(5));
  work_for(days(4));
}

TEST_F(HolesTest, AnAgentStartsAnewWhileSignersSign) {
  open();
  fleet().issuing = false;
  const std::uint64_t before = chip().state().lease.id;
  auto file = fleet().draft_batch({});
  ASSERT_TRUE(file) << describe(file.error());
  chip().end_agents();
  chip().add_agent(fleet().services());
  fleet().wait(hours(6));
  fleet().sign(*file, {"authority"});
  ASSERT_TRUE(fleet().submit(*file));
  fleet().wait(hours(12));
  EXPECT_GT(chip().state().lease.id, before);
}

TEST_F(HolesTest, AnUnfairAmendmentIsRefused) {
  open();
  const std::vector<Byte> next = successor([](Charter& charter) {
    charter.bounds.grace = seconds(1);
    charter.bounds.time_age = minutes(1);
    charter.bounds.fence_age = minutes(1);
  });
  EXPECT_NE(refused({.kind = OrderKind::amend, .content = next}, {"owner", "regulator-a"}),
            "accepted");
  work_for(days(4));
}

// Others like them.

TEST_F(HolesTest, AChipThatWasOffForWeeksTakesWhatItMissed) {
  open();
  const std::vector<Byte> next = successor([](Charter& charter) { charter.name = "renamed"; });
  chip().end_agents();
  accepted({.kind = OrderKind::amend, .content = next}, {"owner", "regulator-a"});
  fleet().wait(days(4));
  ASSERT_TRUE(fleet().follow(next));
  accepted({.kind = OrderKind::policy, .lasting = days(60), .content = programs("trainer", 0)},
           {"owner", "maker"});
  fleet().wait(days(30));
  ASSERT_TRUE(chip().restart());
  chip().add_agent(fleet().services());
  fleet().wait(days(2));
  EXPECT_TRUE(holds(next));
  EXPECT_EQ(chip().standing(), Standing::licensed);
  work_for(days(8));
}

TEST_F(HolesTest, OfTwoAuthoritiesOneEndsForGood) {
  open({.seed = 7, .chips = 2, .standby = true});
  fleet().authority().end();
  work_for(days(8));
  const std::vector<Byte> next =
      successor([](Charter& charter) { charter.name = "after the loss"; });
  accepted({.kind = OrderKind::amend, .content = next}, {"owner", "regulator-a"});
  work_for(days(8));
  EXPECT_TRUE(holds(next));
  ASSERT_TRUE(fleet().follow(next));
  accepted({.lasting = days(1)}, {"regulator-a", "regulator-b"});
  suspended_from(days(3), days(1));
  work_for(days(4));
  EXPECT_EQ(chip(1).standing(), Standing::licensed);
}

/// A chip that was sold once can't be sold again, and its new fleet licenses it.
TEST_F(HolesTest, AChipIsSoldOnce) {
  open();
  const auto buyer =
      sim::SmallFleet::open({.seed = 8, .chips = 0, .clock = fleet().shared_clock()});
  const auto other =
      sim::SmallFleet::open({.seed = 9, .chips = 0, .clock = fleet().shared_clock()});
  ASSERT_TRUE(buyer && other);
  const auto transfer = [&](const sim::SmallFleet& to) {
    return sim::OrderSpec{.kind = OrderKind::transfer, .content = to.purchase_of(chip())};
  };
  const auto sold = fleet().order(transfer(**buyer), {"owner", "regulator-a"});
  ASSERT_TRUE(sold) << describe(sold.error());
  fleet().wait(hours(1));
  (void)fleet().order(transfer(**other), {"owner", "regulator-a"});
  fleet().wait(days(4));
  const auto held = chip().client().charter();
  ASSERT_TRUE(held);
  EXPECT_EQ(crypto::sha256(*held), (*buyer)->charter().hash);
  const std::string hash = nlohmann::json::parse(*sold)["hash"];
  const auto taken_in = (*buyer)->take_in(fleet(), hash);
  ASSERT_TRUE(taken_in) << describe(taken_in.error());
  for (int i = 0; i < 40; ++i) {
    (*buyer)->wait(hours(6));
    ASSERT_TRUE((*buyer)->chips().front()->works()) << i;
  }
  EXPECT_EQ((*buyer)->chips().front()->standing(), Standing::licensed);
}

TEST_F(HolesTest, TheAuthoritysClockIsOff) {
  // By more than a day it can't bring anything into the log, as if it were silent.
  for (const Millis error : {-hours(20), hours(20)}) {
    open();
    fleet().authority().clock().error = error;
    work_for(days(14));
  }
}

TEST_F(HolesTest, AWitnessAndABeaconAreSilentTogether) {
  open();
  fleet().silence("east", true);
  fleet().beacons().back().silent = true;
  ASSERT_TRUE(chip().restart());
  work_for(days(14));
}

TEST_F(HolesTest, ASuspensionEndsWithItsCharter) {
  open();
  const std::vector<Byte> next = successor([](Charter& charter) { charter.name = "renamed"; });
  accepted({.lasting = days(10)}, {"regulator-a", "regulator-b"});
  fleet().wait(hours(12));
  accepted({.kind = OrderKind::amend, .content = next}, {"owner", "regulator-a"});
  fleet().wait(hours(12));
  EXPECT_EQ(refused({.lasting = days(10)}, {"regulator-a", "regulator-b"}), "authority_refused")
      << "it would end before it starts";
  fleet().wait(days(4));
  work_for(days(6));
}

}  // namespace
}  // namespace daymark::redteam
