#include "daymark/authority/client/join_requests.h"

#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/authority/client/chip_fleet_testing.h"
#include "daymark/authority/client/client_testing.h"
#include "daymark/governor/governor_testing.h"

namespace daymark::client {

namespace {

using testing::verdict;
using testing::World;
using JoinRequestsTest = testing::ClientTest;

authority::Helper offered_beacon(const std::string& name, std::uint64_t key) {
  return {authority::HelperKind::beacon, name, World::chip(key).key, "127.0.0.1:7", {1, 2}, {}};
}

TEST(JoinRequests, AreSelectedBySerialPrefixOrName) {
  JoinRequests all;
  for (std::uint64_t chip = 1; chip <= 3; ++chip)
    all.chips.push_back({World::chip(chip).key, "H100", chip == 1 ? "S1" : "twice", {}, {}, {}});
  all.helpers = {offered_beacon("north", 9)};
  const auto select = [&](const std::vector<std::string>& names,
                          Matches allowed = Matches::exactly_one) {
    return select_requests(all, names, allowed);
  };
  const std::string id = chip_id_text(all.chips[2]);
  const JoinRequests chosen = select({"S1", id.substr(0, 4), "north"}).value();
  EXPECT_EQ(chosen.chips, (std::vector{all.chips[0], all.chips[2]}));
  EXPECT_EQ(chosen.helpers, all.helpers);
  EXPECT_EQ(verdict(select({id.substr(0, 3)})), "usage_wrong");
  EXPECT_EQ(verdict(select({"twice"})), "usage_wrong");
  EXPECT_EQ(select({"twice"}, Matches::any_number).value().chips.size(), 2U);
}

TEST_F(JoinRequestsTest, OnlyInvitedHelpersEnterTheCharter) {
  JoinRequests all;
  all.helpers = {offered_beacon("north", 8), offered_beacon("south", 9)};
  all.invited = {all.helpers[1]};
  EXPECT_EQ(remove_uninvited(all), std::vector{offered_beacon("north", 8)});
  const auto encoded = charter_with_helpers(world().charter(), all.helpers, {}, random).value();
  const order::Charter next = order::parse_charter(encoded).value();
  EXPECT_TRUE(is_named_by(next, offered_beacon("south", 9)));
  EXPECT_FALSE(is_named_by(next, offered_beacon("north", 8)));
}

TEST_F(JoinRequestsTest, KeysInAnyOrderEnrolAChip) {
  governor::testing::Device device(world());
  ASSERT_TRUE(device.client().begin_enrolment());
  const auto answer = device.client().answer_enrolment(world().encoded_charter()).value();
  ASSERT_EQ(verdict(host.post_admission({device.chip.key, "H100", "S1", answer, {}, {}})), "ok");

  authority::Admission waiting = fetch_join_requests(server, world().charter()).value().chips.at(0);
  EXPECT_EQ(missing_step(waiting), "the maker's voucher");
  EXPECT_EQ(verdict(admit_chip(server, waiting, signing_as({"owner"}))), "usage_wrong");
  EXPECT_FALSE(admit_chip(server, waiting, signing_as({"maker"})).value());
  EXPECT_EQ(missing_step(waiting), "the owner's consent");
  EXPECT_TRUE(admit_chip(server, waiting, signing_as({"authority", "owner"})).value());
  EXPECT_TRUE(fetch_join_requests(server, world().charter()).value().chips.empty());
}

class GroupEnrolmentTest : public testing::ChipFleetTest {
 protected:
  GroupEnrolmentTest() {
    for (std::uint64_t chip = 1; chip <= 20; ++chip)
      requests.push_back(bring(host, chip, "S" + std::to_string(chip), ""));
  }

  std::vector<authority::Admission> requests;
};

TEST_F(GroupEnrolmentTest, OneRoundOfCosignaturesServesAllButTheBadRequests) {
  requests[3].answer.back() ^= 1U;
  requests[5] = requests[4];
  const auto results =
      admit_in_groups(server, requests, signing_as({"authority", "owner", "maker"}));
  for (std::size_t i = 0; i < results.size(); ++i)
    EXPECT_EQ(results[i].value_or(false), i != 3 && i != 5) << i;
  EXPECT_EQ(office.asked, 5);
  EXPECT_EQ(served->authority().records().chip_count(), 18U);
  EXPECT_EQ(server.admissions()->size(), 2U);
  EXPECT_EQ(server.feed(id(20), 0, 0)->size(), 1U);
}

TEST_F(GroupEnrolmentTest, ResultsKeepTheirPlacesAcrossGroups) {
  for (std::uint64_t chip = 21; chip <= authority::admission_group_max + 4; ++chip)
    requests.push_back(bring(server, chip, "S" + std::to_string(chip), ""));
  const std::size_t bad = authority::admission_group_max + 1;
  requests[bad].answer.back() ^= 1U;
  const auto results =
      admit_in_groups(server, requests, signing_as({"maker", "owner", "authority"}));
  ASSERT_EQ(results.size(), requests.size());
  for (std::size_t i = 0; i < results.size(); ++i)
    EXPECT_EQ(results[i].value_or(false), i != bad) << i;
  EXPECT_EQ(served->authority().records().chip_count(), requests.size() - 1);
}

TEST_F(GroupEnrolmentTest, AGroupThatFindsNoWitnessesIsFinishedLater) {
  office.down = office.everybody();
  for (const auto& result :
       admit_in_groups(server, requests, signing_as({"maker", "owner", "authority"})))
    EXPECT_FALSE(result);
  office.down.clear();
  EXPECT_EQ(served->authority().publish_pending()->published, 20U);
  EXPECT_EQ(served->authority().records().chip_count(), 20U);
  EXPECT_EQ(served->authority().log_size(), 20U);
}

TEST_F(GroupEnrolmentTest, AKnownSerialNumberIsFoundAmongManyRequests) {
  add(host, 30, "S7", "");
  submit_order(order::OrderKind::suspend, 30);
  const std::vector<std::string> warnings = serial_warnings_of_all(server, requests);
  EXPECT_EQ(std::ranges::count(warnings, ""), 19);
  EXPECT_TRUE(warnings[6].contains("also belongs to"));
}

}  // namespace

}  // namespace daymark::client
