#include "daymark/order/charter/charter_revision.h"

#include <algorithm>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/order_testing.h"

namespace daymark::order {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using testing::World;
using testing::world_start;

/// A key for every name but one.
Outcome<crypto::PublicKeys> keys_in(const std::string& name) {
  if (name == "lost.pub") return refuse(errc::file_not_opened, name);
  crypto::SeededRandom random(std::hash<std::string>{}(name));
  return crypto::public_keys(crypto::generate_keys(name.substr(0, name.find('.')), random));
}

std::string new_vkey(const std::string& name, Byte type = tlog::type_cosignature) {
  crypto::SeededRandom random(std::hash<std::string>{}(name));
  return tlog::format_vkey(tlog::NoteSigner{name + ".example", {random.draw<32>()}}, type);
}

/// A charter as `charter new` makes it, all by its defaults.
CharterSpec default_spec() {
  CharterSpec out;
  out.name = "Example fleet";
  const std::array<std::pair<Role, std::string>, 4> parties = {{{Role::owner, "owner"},
                                                                {Role::maker, "maker"},
                                                                {Role::regulator, "reg-a"},
                                                                {Role::authority, "authority"}}};
  for (const auto& [role, name] : parties)
    out.parties.push_back({role, *keys_in(name), *keys_in(name + "-spare")});
  out.logs = {{"log.example", new_vkey("log", tlog::type_ed25519), ""}};
  for (const char* name : {"north", "south", "east"})
    out.witnesses.push_back({name, new_vkey(name), "http://127.0.0.1:1"});
  for (const char* name : {"mirror-a", "mirror-b"})
    out.mirrors.push_back({name, new_vkey(name), ""});
  for (const char* name : {"one", "two", "three", "four"})
    out.beacons.push_back({name, name, keys_in(name)->sign, {10, 20}});
  out.faults = 1;
  out.silence = {OnSilence::lapse, days(30), world_start + days(900)};
  return out;
}

class RevisionTest : public ::testing::Test {
 protected:
  RevisionTest()
      : old_bytes(*charter_new(default_spec(), random)), old(*parse_charter(old_bytes)) {}

  /// The next charter after these changes.
  Charter next(std::initializer_list<Change> changes) {
    CharterSpec spec = *next_revision(old);
    for (const Change& one : changes) {
      const auto done = change(spec, one, keys_in);
      EXPECT_TRUE(done) << describe(done.error());
    }
    const auto encoded = charter_new(spec, random);
    EXPECT_TRUE(encoded) << describe(encoded.error());
    next_bytes = encoded ? *encoded : old_bytes;
    return *parse_charter(next_bytes);
  }

  /// "member: before -> after"
  std::vector<std::string> changed(std::initializer_list<Change> changes) {
    const Charter after = next(changes);
    std::vector<std::string> out;
    for (const CharterDifference& d : differences(old, after)) {
      if (d.member != "revision")
        out.push_back(fmt::format("{}: {} -> {}", d.member, d.before, d.after));
    }
    return out;
  }

  std::string refused(const Change& one) {
    CharterSpec spec = *next_revision(old);
    const auto done = change(spec, one, keys_in);
    if (done) return "ok";
    return fmt::format("{} {}", entry_of(done.error().error.code).name, done.error().subject);
  }

  static std::string_view quorum(const Charter& charter, OrderKind kind) {
    return charter.quorums.at(static_cast<std::size_t>(kind));
  }

  crypto::SeededRandom random{7};
  std::vector<Byte> old_bytes;
  Charter old;
  std::vector<Byte> next_bytes;
};

TEST_F(RevisionTest, WhatNobodyChangesStays) {
  const Charter after = next({});
  const auto all = differences(old, after);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all.front().member, "revision");
  EXPECT_EQ(after.fleet, old.fleet);
  // The same with quorums and policies that were written by hand.
  const World world;
  const auto by_hand = charter_new(*next_revision(world.charter()), random);
  ASSERT_TRUE(by_hand);
  EXPECT_EQ(*by_hand, testing::encoded(world.successor()));
}

TEST_F(RevisionTest, Members) {
  EXPECT_THAT(changed({{"bound", "notice=4d"}}), ElementsAre("bounds.notice: 3d -> 4d"));
  EXPECT_THAT(changed({{"bound", "lapsed_longest=10d"}}),
              ElementsAre("silence.lapsed_longest: 30d -> 10d"));
  EXPECT_THAT(changed({{"sunset", "2030-01-01"}}),
              ElementsAre("silence.sunset: 2028-08-17T12:00:00Z -> 2030-01-01T00:00:00Z"));
  EXPECT_THAT(changed({{"faults", "0"}, {"emergency-hours", "12"}}),
              ElementsAre("emergency_chip_hours: 0 -> 12", "faults: 1 -> 0"));
  EXPECT_THAT(changed({{"silence", "observe"}}), ElementsAre("silence.action: lapse -> observe"));
}

TEST_F(RevisionTest, KeysChangeAndNamesStay) {
  const Charter after = next({{"key", "reg-a=new.pub"}, {"spare", "owner=new-spare.pub"}});
  EXPECT_EQ(after.parties[2].name, "reg-a");
  EXPECT_EQ(after.parties[2].key, keys_in("new.pub")->sign);
  EXPECT_EQ(after.parties[2].seal, keys_in("new.pub")->seal);
  EXPECT_EQ(after.parties[2].spare, old.parties[2].spare);
  EXPECT_EQ(after.parties[0].key, old.parties[0].key);
  EXPECT_EQ(after.parties[0].spare, keys_in("new-spare.pub")->sign);
}

TEST_F(RevisionTest, QuorumsByRolesFollowTheParties) {
  const Charter more = next({{"party", "regulator=reg-b.pub,reg-b-spare.pub"}});
  EXPECT_EQ(quorum(more, OrderKind::suspend),
            "group signers 2 owner maker reg-a reg-b\nquorum signers");
  EXPECT_EQ(more.parties[4].spare, keys_in("reg-b-spare.pub")->sign);
  const Charter fewer = next({{"remove-party", "reg-a"}});
  EXPECT_EQ(quorum(fewer, OrderKind::license), "quorum authority");
}

TEST_F(RevisionTest, QuorumsByHandStay) {
  const Charter by_hand = next({{"quorum", "license=group g 2 owner reg-a; quorum g"}});
  EXPECT_EQ(quorum(by_hand, OrderKind::license), "group g 2 owner reg-a\nquorum g");
  old_bytes = next_bytes;
  old = *parse_charter(old_bytes);
  const Charter more = next({{"party", "regulator=reg-b.pub"}});
  EXPECT_EQ(quorum(more, OrderKind::license), "group g 2 owner reg-a\nquorum g");
  EXPECT_EQ(quorum(next({{"quorum", "license=default"}}), OrderKind::license),
            "group signers any reg-a authority\nquorum signers");
}

TEST_F(RevisionTest, WitnessesKeepAMajority) {
  const auto more = changed({{"witness", "west=" + new_vkey("west") + ",http://127.0.0.1:2"}});
  EXPECT_THAT(more,
              ElementsAre("log.group enough: 2 north south east -> 3 north south east west",
                          "log.witness west:  -> " + new_vkey("west") + " http://127.0.0.1:2"));
  EXPECT_THAT(changed({{"witness", "north=" + new_vkey("other")}}),
              ElementsAre("log.witness north: " + new_vkey("north") + " http://127.0.0.1:1 -> " +
                          new_vkey("other")));
  EXPECT_EQ(changed({{"remove-witness", "south"}}).size(), 2U);
  EXPECT_EQ(changed({{"remove-mirror", "mirror-a"}, {"mirror", "m=" + new_vkey("m")}}).size(), 3U);
}

TEST_F(RevisionTest, LogsHaveTheNameOfTheirKey) {
  EXPECT_THAT(changed({{"log", new_vkey("second", tlog::type_ed25519)}}),
              ElementsAre("log.log second.example:  -> " + new_vkey("second", tlog::type_ed25519)));
  EXPECT_EQ(refused({"remove-log", "log.example"}), "ok");
  EXPECT_EQ(refused({"remove-log", "log"}), "usage_wrong --remove-log");
}

TEST_F(RevisionTest, Beacons) {
  const Charter after = next({{"remove-beacon", "one"}, {"beacon", "five=op,five.pub,-1.5,103.8"}});
  EXPECT_EQ(after.beacon_count, 4U);
  EXPECT_EQ(after.beacons[3].operator_name, "op");
  EXPECT_EQ(after.beacons[3].key, keys_in("five.pub")->sign);
  EXPECT_EQ(after.beacons[3].place, (PlaceE7{-15'000'000, 1'038'000'000}));
}

TEST_F(RevisionTest, TheSecondEditionBringsItsDefaults) {
  const Charter after = next({{"edition", "2"}});
  EXPECT_EQ(after.edition, Edition::second);
  EXPECT_EQ(after.bounds.grace, days(3));
  EXPECT_EQ(quorum(after, OrderKind::resume), quorum(after, OrderKind::suspend));
  EXPECT_THAT(check_charter(after), IsEmpty());
  // Whoever chose a bound keeps all.
  EXPECT_EQ(next({{"bound", "notice=2d"}}).bounds.grace, days(1));
  old_bytes = next_bytes;
  old = *parse_charter(old_bytes);
  EXPECT_EQ(next({{"edition", "2"}}).bounds.grace, days(1));
}

TEST_F(RevisionTest, TrialsAreMarked) {
  EXPECT_TRUE(next({{"edition", "2"}, {"trial", "yes"}}).trial);
  EXPECT_EQ(refused({"trial", "yes"}), "usage_wrong --mark-trial");
}

TEST_F(RevisionTest, PoliciesByHandAreChangedWhole) {
  const World world;
  CharterSpec spec = *next_revision(world.charter());
  const auto done = change(spec, {"witness", "north=" + new_vkey("north")}, keys_in);
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().subject, "--witness");
  const std::string line = "log " + new_vkey("log", tlog::type_ed25519);
  ASSERT_TRUE(change(spec, {"log-policy", line + "; quorum none"}, keys_in));
  EXPECT_EQ(spec.log_policy, line + "\nquorum none");
}

TEST_F(RevisionTest, WrongValuesNameTheOption) {
  for (const auto& [kind, value] : std::initializer_list<std::pair<const char*, const char*>>{
           {"edition", "1"},         {"edition", "4"},         {"remove-party", "nobody"},
           {"party", "king=a.pub"},  {"party", "maker=reg-a"}, {"key", "nobody=a.pub"},
           {"key", "owner"},         {"witness", "north"},     {"witness", "a b=x"},
           {"witness", "a=x,y z"},   {"beacon", "a=op,b,1"},   {"beacon", "a=op,b,91,0"},
           {"beacon", "a=op,b,x,0"}, {"faults", "-1"},         {"faults", "1x"},
           {"quorum", "stop=x"},     {"bound", "notices=1d"},  {"bound", "notice=soon"},
           {"bound", "notice=1ms"},  {"silence", "die"},       {"sunset", "tomorrow"},
           {"sunset", "2030-13-01"}, {"emergency-hours", "x"}, {"remove-beacon", "nine"},
           {"remove-witness", "x"},  {"remove-mirror", "x"},   {"no-such", "x"}}) {
    const std::string option = std::string_view(kind) == "key" ? "party-key" : kind;
    EXPECT_EQ(refused({kind, value}), "usage_wrong --" + option) << value;
  }
  EXPECT_EQ(refused({"key", "owner=lost.pub"}), "file_not_opened lost.pub");
}

}  // namespace
}  // namespace daymark::order
