#include "daymark/order/charter/powers.h"

#include <algorithm>
#include <bit>
#include <functional>
#include <map>
#include <set>

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/file.h"
#include "daymark/order/charter/charter_spec.h"
#include "daymark/order/errors.h"
#include "daymark/order/order_testing.h"

namespace daymark::order {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using testing::World;
using testing::world_start;

class PowersTest : public ::testing::Test {
 protected:
  std::vector<Power> after(const std::function<void(Charter&)>& change,
                           std::optional<UnixMillis> from = std::nullopt) {
    Charter changed = fair;
    change(changed);
    world.set_charter(changed);
    return charter_powers(world.charter(), from);
  }

  static const Power& row(const std::vector<Power>& powers, std::string_view who) {
    const auto found = std::ranges::find(powers, who, &Power::who);
    EXPECT_NE(found, powers.end()) << who;
    return found == powers.end() ? powers.front() : *found;
  }

  static std::vector<std::string> words(const std::vector<Effect>& effects) {
    std::vector<std::string> out;
    for (const Effect& effect : effects)
      out.push_back(effect_words(effect));
    return out;
  }

  /// Who breaks a rule, in which way.
  static std::vector<std::string> broken(const std::vector<Power>& powers) {
    std::vector<std::string> out;
    for (const Power& power : powers) {
      for (const auto* effects : {&power.silent, &power.wrong}) {
        for (const Effect& effect : *effects) {
          if (effect.breaks)
            out.push_back(fmt::format("{}: {}", power.who, name_of(effect.plight)));
        }
      }
    }
    return out;
  }

  static void set(Charter& charter, OrderKind kind, std::string_view quorum) {
    charter.quorums[static_cast<std::size_t>(kind)] = quorum;
  }

  /// A policy of witnesses with new keys.
  std::string_view members(const std::vector<std::string>& names, unsigned needed) {
    std::string text;
    std::string group = fmt::format("group g {}", needed);
    for (const std::string& name : names) {
      const tlog::NoteSigner signer{name + ".example", {world.random().draw<32>()}};
      text +=
          fmt::format("witness {} {}\n", name, tlog::format_vkey(signer, tlog::type_cosignature));
      group += " " + name;
    }
    return world.keep(text + group + "\nquorum g");
  }

  std::string_view logs_and(const std::vector<std::string>& logs, std::string_view witnesses) {
    std::string text;
    for (const std::string& name : logs) {
      const tlog::NoteSigner signer{name, {world.random().draw<32>()}};
      text += fmt::format("log {}\n", tlog::format_vkey(signer, tlog::type_ed25519));
    }
    return world.keep(text + std::string(witnesses));
  }

  World world{1, Edition::second};
  const Charter fair = world.source();
};

TEST_F(PowersTest, NobodyBreaksAFairCharter) {
  const auto powers = after([](Charter&) {});
  EXPECT_THAT(broken(powers), IsEmpty());
  const auto expected =
      read_text(std::string(DAYMARK_SOURCE_DIR) + "/tests/vectors/order/powers.txt");
  ASSERT_TRUE(expected);
  EXPECT_EQ(print_powers(powers), *expected);
}

TEST_F(PowersTest, TheLoneAuthorityIsNamedAndNotRefused) {
  const auto alone = after([](Charter& c) { set(c, OrderKind::license, "quorum authority"); });
  EXPECT_THAT(words(row(alone, "authority").silent),
              ElementsAre("nobody else can issue licences; the grace period ends after 5 d; it has "
                          "no replacement"));
  EXPECT_THAT(
      words(row(alone, "log.daymark.example").silent),
      ElementsAre("nothing is logged; the grace period ends after 5 d; it has no replacement"));
  EXPECT_THAT(broken(alone), IsEmpty());
  // A regulator's office is another: it may not keep the licences back.
  EXPECT_THAT(broken(after([](Charter& c) { set(c, OrderKind::license, "quorum regulator-a"); })),
              ElementsAre("regulator-a: unlicensed"));
  EXPECT_THAT(broken(after([](Charter& c) {
                set(c, OrderKind::license, "group g all authority regulator-a\nquorum g");
              })),
              ElementsAre("regulator-a: unlicensed"));
}

TEST_F(PowersTest, EvenWhoStandsAloneGivesNotice) {
  const auto early = after([](Charter& c) {
    c.bounds.licence_longest = days(3);
    c.bounds.renewal = days(2);
    c.bounds.grace = days(1);
  });
  EXPECT_THAT(broken(early), ElementsAre("log.daymark.example: unlogged"));
}

TEST_F(PowersTest, TwoLogsReplaceEachOther) {
  const auto powers = after([&](Charter& c) {
    c.log_policy = logs_and({"one.example", "two.example"}, members({"north", "south", "east"}, 2));
  });
  EXPECT_THAT(row(powers, "one.example").silent, IsEmpty());
  EXPECT_THAT(row(powers, "two.example").silent, IsEmpty());
  // Both of one party are one.
  const auto held = after([&](Charter& c) {
    c.log_policy =
        logs_and({"authority.one", "authority.two"}, members({"north", "south", "east"}, 2));
  });
  EXPECT_THAT(row(held, "authority").does, ElementsAre("authority", "log"));
  EXPECT_THAT(
      words(row(held, "authority").silent),
      ElementsAre("nothing is logged; the grace period ends after 5 d; it has no replacement"));
}

TEST_F(PowersTest, AWitnessWithAVeto) {
  const auto powers = after([&](Charter& c) {
    c.log_policy = logs_and({"log.example"}, members({"north", "south"}, 2));
  });
  EXPECT_THAT(broken(powers), ElementsAre("north: unlogged", "south: unlogged"));
  EXPECT_FALSE(row(powers, "north").silent.front().stands_alone);
  // Three of which two are needed, but two are run by one.
  EXPECT_THAT(broken(after([&](Charter& c) {
                c.log_policy =
                    logs_and({"log.example"}, members({"north.a", "north.b", "south"}, 2));
              })),
              ElementsAre("north: unlogged"));
}

TEST_F(PowersTest, AMirrorWithAVeto) {
  EXPECT_THAT(broken(after([&](Charter& c) { c.mirror_policy = members({"east", "west"}, 2); })),
              ElementsAre("east: unmirrored", "west: unmirrored"));
}

TEST_F(PowersTest, WhoRunsTwoThingsFailsWithBoth) {
  const auto powers = after([&](Charter& c) {
    c.log_policy = logs_and({"log.example"}, members({"east", "north", "maker.w"}, 2));
    c.mirror_policy = members({"east.mirror", "west.mirror"}, 1);
    c.beacons[0].operator_name = "east";
  });
  EXPECT_THAT(row(powers, "east").does, ElementsAre("witness", "mirror", "beacon"));
  EXPECT_THAT(row(powers, "maker").does, ElementsAre("maker", "witness"));
  EXPECT_THAT(broken(powers), IsEmpty());
}

TEST_F(PowersTest, Beacons) {
  const auto lone = after([](Charter& c) {
    c.faults = 0;
    c.beacon_count = 1;
  });
  EXPECT_THAT(words(row(lone, "op-0").silent),
              ElementsAre("no signed time; after a restart, 1 d of grace remain"));
  EXPECT_THAT(words(row(lone, "op-0").wrong), ElementsAre("can give GPUs a false time, at once"));
  // f = 1 and three: a lie is borne, a silence isn't.
  const auto three = after([](Charter& c) { c.beacon_count = 3; });
  EXPECT_THAT(broken(three), ElementsAre("op-0: untimed", "op-1: untimed", "op-2: untimed"));
  // A party that runs two of five operators lies twice.
  const auto two = after([&](Charter& c) {
    c.beacons[0].operator_name = "maker.a";
    c.beacons[1].operator_name = "maker.b";
    c.beacons[c.beacon_count++] = {
        "beacon-y", "op-y", crypto::ed25519_public({world.random().draw<32>()}), {10, 20}};
  });
  EXPECT_THAT(broken(two), ElementsAre("maker: false_time"));
  EXPECT_EQ(row(two, "maker").wrong.back().breaks->detail, "maker: 2 > f = 1");
}

TEST_F(PowersTest, OneSignature) {
  const auto powers = after([](Charter& c) {
    set(c, OrderKind::suspend, "quorum maker");
    set(c, OrderKind::resume, "quorum owner");
    set(c, OrderKind::release, "quorum regulator-b");
  });
  EXPECT_THAT(words(row(powers, "maker").wrong),
              ElementsAre("can issue suspend alone, effective after 3 d"));
  EXPECT_THAT(words(row(powers, "owner").wrong),
              ElementsAre("can end a suspension alone, at once"));
  EXPECT_THAT(words(row(powers, "regulator-b").wrong),
              ElementsAre("can release GPUs alone, at once"));
  EXPECT_THAT(words(row(powers, "authority").wrong),
              ElementsAre("can issue narrower licences, effective after 3 d"));
  EXPECT_THAT(broken(powers), ElementsAre("maker: restricted", "regulator-b: released"));
}

TEST_F(PowersTest, AMonthOfSilenceBeforeTheSunset) {
  const auto keep = [](Charter&) {};
  const UnixMillis sunset = fair.silence.sunset;
  EXPECT_THAT(broken(after(keep, sunset - days(28))), IsEmpty());
  const auto powers = after(keep, sunset - days(27));
  EXPECT_THAT(words(row(powers, "owner").silent),
              ElementsAre("the charter cannot be amended", "GPUs are released after 30 d"));
  EXPECT_THAT(broken(powers), ElementsAre("owner: sunset", "log.daymark.example: sunset"));
}

TEST_F(PowersTest, SpeaksThreeLanguages) {
  const auto powers = after([](Charter&) {});
  const auto lines = [](const std::string& text) { return std::ranges::count(text, '\n'); };
  const std::string simplified = print_powers(powers, Language::simplified_chinese);
  EXPECT_NE(simplified.find("章程无法修订"), std::string::npos);
  EXPECT_EQ(lines(simplified), lines(print_powers(powers)));
  EXPECT_EQ(lines(print_powers(powers, Language::traditional_chinese)), lines(simplified));
}

// --- a second, naive model ----------------------------------------------------------------------

/// So many of these.
struct Votes {
  tlog::MemberSet members = 0;
  int needed = 0;

  [[nodiscard]] bool filled(tlog::MemberSet by) const {
    return std::popcount(members & by) >= needed;
  }
};

Votes any_votes(unsigned count) {
  Votes out;
  out.members = *rc::gen::inRange(1U, 1U << count);
  out.needed = *rc::gen::inRange(1, std::popcount(out.members) + 1);
  return out;
}

/// A charter in numbers: no names, no policies.
struct Sketch {
  static constexpr unsigned parties = 5;  ///< owner first, authority last
  Votes license = any_votes(parties);
  Votes suspend = any_votes(parties);
  Votes resume = any_votes(parties);
  Votes release = any_votes(parties);
  Votes witnesses = any_votes(4);
  Votes mirrors = any_votes(3);
  int logs = *rc::gen::inRange(1, 3);
  int operators = *rc::gen::inRange(0, 8);
  int faults = *rc::gen::inRange(0, 3);
  /// Party 1 runs the first witness.
  bool party_witnesses = *rc::gen::arbitrary<bool>();
  Bounds bounds = any_bounds();

  static Bounds any_bounds() {
    Bounds out = default_bounds(Edition::second);
    out.licence_longest = days(*rc::gen::inRange(1, 8));
    out.renewal =
        days(*rc::gen::inRange<std::int64_t>(1, out.licence_longest.value / days(1).value + 1));
    out.grace = days(*rc::gen::inRange(1, 5));
    out.notice = days(*rc::gen::inRange(1, 6));
    return out;
  }

  /// Every set of parties that may suspend, tried one by one.
  [[nodiscard]] bool all_sets(const std::function<bool(tlog::MemberSet)>& holds) const {
    for (tlog::MemberSet set = 0; set < 1U << parties; ++set) {
      if (!holds(set)) return false;
    }
    return true;
  }

  [[nodiscard]] std::set<Errc> broken() const {
    constexpr tlog::MemberSet everybody = (1U << parties) - 1;
    std::set<Errc> out;
    bool withheld = false;
    for (unsigned i = 0; i < parties; ++i) {
      const tlog::MemberSet one = 1U << i;
      withheld = withheld || (i != parties - 1 && !license.filled(everybody & ~one));
      if (suspend.filled(one)) out.insert(errc::charter_one_party_restricts);
    }
    for (unsigned i = 0; i < 4; ++i)
      withheld = withheld || !witnesses.filled(0b1111U & ~(1U << i));
    if (withheld) out.insert(errc::charter_one_withholds);
    const bool resumes =
        all_sets([&](auto set) { return !suspend.filled(set) || resume.filled(set); });
    if (!resumes) out.insert(errc::charter_resume);
    const bool together = all_sets([&](auto set) {
      return !release.filled(set) || (std::popcount(set) > 1 && (set & 1U) != 0);
    });
    if (!together) out.insert(errc::charter_release);
    if (faults < 1 || operators < 3 * faults + 1) out.insert(errc::charter_beacons);
    const Bounds& b = bounds;
    const Millis least = std::min({b.licence_longest - b.renewal, b.time_age, b.fence_age});
    if (least + b.grace < b.notice) out.insert(errc::charter_stop_before_notice);
    if (b.renewal + b.renewal >= b.licence_longest + b.grace)
      out.insert(errc::charter_round_missed);
    return out;
  }
};

/// The same charter in full.
class Written : public World {
 public:
  explicit Written(const Sketch& sketch) : World(1, Edition::second) {
    Charter charter = source();
    const auto names = charter.party_list();
    const auto set = [&](OrderKind kind, const Votes& votes) {
      std::string text = fmt::format("group g {}", votes.needed);
      for (std::size_t i = 0; i < names.size(); ++i)
        if ((votes.members >> i & 1U) != 0) text += fmt::format(" {}", names[i].name);
      charter.quorums[static_cast<std::size_t>(kind)] = keep(text + "\nquorum g");
    };
    set(OrderKind::license, sketch.license);
    set(OrderKind::suspend, sketch.suspend);
    set(OrderKind::resume, sketch.resume);
    set(OrderKind::release, sketch.release);
    std::string logs;
    for (int i = 0; i < sketch.logs; ++i)
      logs += "log " + key(fmt::format("log-{}", i), tlog::type_ed25519) + "\n";
    const std::string first = sketch.party_witnesses ? "maker.w" : "w0";
    charter.log_policy = keep(logs + members({first, "w1", "w2", "w3"}, sketch.witnesses));
    charter.mirror_policy = keep(members({"m0", "m1", "m2"}, sketch.mirrors));
    charter.beacon_count = 0;
    for (int i = 0; i < sketch.operators; ++i) {
      charter.beacons[charter.beacon_count++] = {keep(fmt::format("b{}", i)),
                                                 keep(fmt::format("o{}", i)),
                                                 crypto::ed25519_public({random().draw<32>()}),
                                                 {i, i}};
    }
    charter.faults = static_cast<std::uint32_t>(sketch.faults);
    charter.bounds = sketch.bounds;
    set_charter(charter);
  }

 private:
  std::string key(const std::string& name, Byte type) {
    return tlog::format_vkey(tlog::NoteSigner{name, {random().draw<32>()}}, type);
  }

  std::string members(const std::vector<std::string>& names, const Votes& votes) {
    std::string text;
    std::string group = fmt::format("group g {}", votes.needed);
    for (std::size_t i = 0; i < names.size(); ++i) {
      text += fmt::format("witness {} {}\n", names[i], key(names[i], tlog::type_cosignature));
      if ((votes.members >> i & 1U) != 0) group += " " + names[i];
    }
    return text + group + "\nquorum g";
  }
};

RC_GTEST_PROP(Powers, AgreeWithANaiveModel, ()) {
  const Sketch sketch;
  const Written written(sketch);
  // Rules that the sketch doesn't speak of.
  const std::set<Errc> others = {errc::charter_no_independent_witness,
                                 errc::charter_no_independent_mirror, errc::charter_amend_size};
  std::set<Errc> found;
  for (const CharterFinding& finding : check_charter(written.charter())) {
    if (!others.contains(finding.rule)) found.insert(finding.rule);
  }
  RC_ASSERT(found == sketch.broken());
}

/// The table and the findings say the same of single parties and helpers.
RC_GTEST_PROP(Powers, AreWhatTheCheckerSays, ()) {
  const Sketch sketch;
  const Written written(sketch);
  const auto findings = check_charter(written.charter());
  bool withheld = false;
  for (const Power& power : charter_powers(written.charter())) {
    for (const auto* effects : {&power.silent, &power.wrong}) {
      for (const Effect& effect : *effects) {
        const bool said =
            !effect.breaks || std::ranges::find(findings, *effect.breaks) != findings.end();
        RC_ASSERT(said);
        withheld =
            withheld || (effect.breaks && effect.breaks->rule == errc::charter_one_withholds);
        // What takes something away sooner than the notice allows is always a breach.
        const bool early =
            effect.plight <= Plight::false_time && effect.after < sketch.bounds.notice;
        RC_ASSERT(!early || effect.breaks);
      }
    }
  }
  const auto rule = [](const CharterFinding& f) { return f.rule == errc::charter_one_withholds; };
  RC_ASSERT(withheld == std::ranges::any_of(findings, rule));
}

}  // namespace
}  // namespace daymark::order
