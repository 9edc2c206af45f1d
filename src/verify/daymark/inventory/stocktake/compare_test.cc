// Produces each status from complete answers, and checks similar cases that must not produce it.
#include "daymark/inventory/stocktake/compare.h"

#include <gtest/gtest.h>

#include "daymark/evidence/errors.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"

namespace daymark::stocktake {
namespace {

using testing::devices_of;
using testing::find;
using testing::maker;
using testing::noon;
using testing::Stocktake;
using testing::TestBeacon;
using testing::TestDevice;
using testing::TestHost;
using testing::TestTiming;
using testing::told;
using testing::vouching_host;

constexpr order::PlaceE7 shaoguan{248'104'000, 1'135'976'000};
constexpr order::PlaceE7 beijing{399'042'000, 1'164'074'000};

TEST(InventoryComparison, SignedAcceleratorsArePresent) {
  Stocktake take({"A1", "A2"});
  take.answer({"node1", {}, devices_of({"A1", "A2"})});
  const StocktakeResult out = take.judge();
  ASSERT_EQ(out.accelerators.size(), 2U);
  EXPECT_EQ(told(out, "A1"), "present stocktake_signed");
  EXPECT_EQ(find(out, "A1").level, Level::device_attested);
  EXPECT_NE(find(out, "A1").device, find(out, "A2").device);
  EXPECT_TRUE(is_complete(out));
  EXPECT_EQ(out.hosts.front().accelerators, 2U);
}

TEST(InventoryComparison, LabelsAreReadAsPeopleWriteThem) {
  Stocktake take({normal_serial("0016-5012 a")});
  take.answer({"node1", {}, {{"16 5012A"}}});
  EXPECT_TRUE(is_complete(take.judge()));
}

TEST(InventoryComparison, UnreportedGpuIsMissing) {
  Stocktake take({"A1", "A2"});
  take.list.accelerators[1].model = "H100";
  take.answer({"node1", {}, devices_of({"A1"})});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A2"), "missing stocktake_missing");
  EXPECT_EQ(out.accelerators.front().serial, "A2") << "first is what needs attention";
  EXPECT_EQ(out.accelerators.front().model, "H100");
  EXPECT_FALSE(is_complete(out));
}

TEST(InventoryComparison, UnlistedGpuIsUnexpected) {
  Stocktake take({"A1"});
  take.answer({"node1", {}, {{"A1"}, {"A2"}, {"", true, "x", "GPU-x"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A2"), "unexpected stocktake_unlisted");
  EXPECT_EQ(told(out, ""), "unexpected stocktake_no_serial");
  EXPECT_FALSE(is_complete(out));
}

TEST(InventoryComparison, SelfReportedGpuIsNotPresent) {
  Stocktake take({"A1", "A2"});
  take.answer({"node1", {}, devices_of({"A1", "A2"}, false)});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "unsigned stocktake_host_word");
  EXPECT_EQ(find(out, "A1").level, Level::declared);
}

TEST(InventoryComparison, AKnownTpmVouchesAndAnUnknownOneDoesNot) {
  const evidence::TestTpm tpm("P-256");
  const evidence::TestTpm other("P-256");
  Stocktake take({"A1"});
  take.answer(vouching_host("node1", {"A1"}, tpm));
  EXPECT_EQ(told(take.judge(), "A1"), "unsigned stocktake_host_word");
  EXPECT_EQ(find(take.judge(), "A1").level, Level::host_signed);
  take.options.tpm_keys = {other.area()};
  EXPECT_EQ(told(take.judge(), "A1"), "unsigned stocktake_host_word");
  take.options.tpm_keys = {other.area(), tpm.area()};
  EXPECT_EQ(told(take.judge(), "A1"), "vouched stocktake_vouched");
  EXPECT_FALSE(is_complete(take.judge()));
  EXPECT_EQ(find(take.judge(), "A1").level, Level::tpm_bound);
  take.options.tpm_keys = {tpm.spki()};
  EXPECT_EQ(find(take.judge(), "A1").level, Level::host_signed) << "a bare key";
}

TEST(InventoryComparison, ADummyBesideOthersThatSignIsNamed) {
  const evidence::TestTpm tpm("P-256");
  Stocktake take({"A1", "A2"});
  take.options.tpm_keys = {tpm.area()};
  take.answer({"node1", {}, {{"A1"}, {"A2", false}}, &tpm});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "present stocktake_signed");
  EXPECT_EQ(told(out, "A2"), "unsigned stocktake_silent");
}

TEST(InventoryComparison, AnotherTpmsQuoteIsRefused) {
  const evidence::TestTpm tpm("P-256");
  Stocktake take({"A1", "A2"});
  // The quote is for a different description.
  crypto::SecretKey secret{{9}};
  HostStatement statement;
  statement.challenge = take.digest();
  statement.key = crypto::ed25519_public(secret);
  const Digest number = number_for(statement.challenge, statement.key);
  const std::string text = evidence::print_host_description(
      {"node1", "550", {number.begin(), number.end()}, {{"H20", "GPU-1", "A1", "0", "9"}}});
  statement.description.assign(text.begin(), text.end());
  statement.tpm = testing::quote_of(tpm, bytes_of("another description"));
  take.files.emplace_back("node1.answer", print_answer(sign_statement(statement, secret), {}));
  EXPECT_EQ(told(take.judge(), "A1"), "refused host_nonce");
}

TEST(InventoryComparison, YesterdaysAnswerIsRefused) {
  Stocktake yesterday({"A1"});
  Stocktake take({"A1"});
  yesterday.challenge.number = {1};
  yesterday.answer({"node1", {}, devices_of({"A1", "B1"})}, "old.answer");
  take.files = yesterday.files;
  const StocktakeResult stale = take.judge();
  EXPECT_EQ(told(stale, "A1"), "refused stocktake_other_challenge");
  EXPECT_EQ(stale.accelerators.size(), 1U) << "what else a stale answer has nobody asked for";
  EXPECT_TRUE(stale.hosts.front().refused);
  // An old answer beside the current one is not a contradiction.
  take.answer({"node1", {}, devices_of({"A1", "B1"})});
  take.list.accelerators.push_back({"B1", {}, {}, {}});
  const StocktakeResult both = take.judge();
  EXPECT_TRUE(is_complete(both));
  EXPECT_EQ(both.hosts.size(), 2U);
}

TEST(InventoryComparison, ARecordedReportIsRefused) {
  Stocktake take({"A1", "A2"});
  take.answer({"node1", {}, devices_of({"A1"}), nullptr, {}, Digest{7}});
  take.answer({"node2", {}, devices_of({"A2"})});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "refused evidence_nonce");
  EXPECT_EQ(told(out, "A2"), "present stocktake_signed");
}

TEST(InventoryComparison, ReportsUnderAnotherRootAreRefused) {
  testing::TestMaker other;
  Stocktake take({"A1"});
  take.options.reports = &other.verifier();
  take.answer({"node1", {}, devices_of({"A1"})});
  EXPECT_EQ(told(take.judge(), "A1"), "refused chain_root");
  take.options.reports = nullptr;
  EXPECT_EQ(told(take.judge(), "A1"), "refused chain_root") << "NVIDIA's own";
}

TEST(InventoryComparison, OtherDevicesDontSignForAccelerators) {
  Stocktake take({"A1", "A2", "A3"});
  take.list.accelerators[1].model = "H100 SXM5 80GB";
  take.list.accelerators[2].model = "H200";
  take.answer({"node1",
               {},
               {{"A1", true, "nic", {}, "NVIDIA H100", "Internal ROT CX9 A0 PSC ROM"},
                {"A2", true, "card", {}, "NVIDIA H100", "GB202 A01 GSP BROM"},
                {"A3", true, "real", {}, "NVIDIA H200", "GH100 A01 GSP BROM"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "refused stocktake_not_accelerator");
  EXPECT_EQ(told(out, "A2"), "refused stocktake_other_model: GB202, H100 SXM5 80GB");
  EXPECT_EQ(told(out, "A3"), "present stocktake_signed");
}

/// Two sites, each with a beacon.
Stocktake two_sites(const std::vector<std::string>& serials) {
  static const TestBeacon south = testing::beacon_at(1, shaoguan);
  static const TestBeacon north = testing::beacon_at(2, beijing);
  Stocktake out(serials);
  out.challenge.halls = {{"south", shaoguan, 100}, {"north", beijing, 100}};
  out.challenge.beacons = {south.entry, north.entry};
  return out;
}

const TestBeacon& beacon_of(const std::string& hall) {
  static const TestBeacon south = testing::beacon_at(1, shaoguan);
  static const TestBeacon north = testing::beacon_at(2, beijing);
  return hall == "south" ? south : north;
}

TestTiming near(const std::string& hall, UnixMillis time = noon) {
  return {&beacon_of(hall), time, 0.2};
}

TEST(InventoryComparison, OneGpuAtTwoSitesIsFound) {
  Stocktake take = two_sites({"A1", "B1"});
  take.answer({"s1", "south", {{"A1"}}, nullptr, {near("south")}});
  take.answer({"n1", "north", {{"B1", true, "A1"}}, nullptr, {near("north")}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "twice stocktake_device_twice: north, n1, B1");
  EXPECT_EQ(told(out, "B1"), "twice stocktake_device_twice: south, s1, A1");
  EXPECT_EQ(find(out, "A1").device, find(out, "B1").device);
}

TEST(InventoryComparison, OneAcceleratorUnderTwoChallengesIsFound) {
  Stocktake first({"A1"});
  Stocktake second({"B1"}, "autumn");
  second.challenge.number = {5};
  first.answer({"a1", {}, {{"A1"}}});
  second.answer({"b1", {}, {{"B1", true, "A1"}}});
  InventoryComparison judge(first.challenge, first.digest(), first.list, first.options);
  ASSERT_TRUE(judge.add(second.challenge, second.digest(), second.list));
  judge.take("a1", first.files[0].second);
  judge.take("b1", second.files[0].second);
  const StocktakeResult out = std::move(judge).finish();
  EXPECT_EQ(told(out, "A1"), "twice stocktake_device_twice: b1, B1");
  EXPECT_EQ(told(out, "B1"), "twice stocktake_device_twice: a1, A1");
  EXPECT_EQ(out.title, "spring, autumn");
  EXPECT_EQ(out.expected, 2U);
}

/// One host answers the challenges of two sites for its two GPUs, using the given site names.
StocktakeResult judge_both(const std::string& north_name, const std::string& south_name,
                           bool is_timed) {
  Stocktake north = two_sites({"A1", "A2"});
  Stocktake south = two_sites({"B1"});
  north.challenge.halls = {{"north", beijing, 100}};
  south.challenge.halls = {{"south", shaoguan, 100}};
  if (!is_timed) {
    north.challenge.beacons.clear();
    south.challenge.beacons.clear();
  }
  const std::vector<TestDevice> devices = devices_of({"A1", "A2"});
  north.answer({"n1", north_name, devices, nullptr, {near("north")}});
  south.answer({"n1", south_name, devices, nullptr, {near("south")}});
  south.answer({"s1", "south", {{"B1"}}, nullptr, {near("south")}});
  InventoryComparison judge(north.challenge, north.digest(), north.list, north.options);
  EXPECT_TRUE(judge.add(south.challenge, south.digest(), south.list));
  for (const auto& files : {north.files, south.files}) {
    for (const auto& [name, content] : files)
      judge.take(name, content);
  }
  return std::move(judge).finish();
}

TEST(InventoryComparison, AHostMayAnswerTheChallengesOfTwoSites) {
  EXPECT_TRUE(is_complete(judge_both("", "", false)));
  EXPECT_TRUE(is_complete(judge_both("north", "north", false)));
  EXPECT_TRUE(is_complete(judge_both("north", "south", false))) << "each has one hall alone";
  const StocktakeResult relayed = judge_both("north", "south", true);
  EXPECT_EQ(told(relayed, "A1"), "twice stocktake_device_twice: south, n1") << "near both";
  EXPECT_EQ(told(relayed, "B1"), "present stocktake_signed");
}

TEST(InventoryComparison, ChallengesNeedOverlappingWindows) {
  Stocktake first({"A1"});
  Stocktake second({"A1"});
  second.challenge.from = noon + hours(1);
  second.challenge.until = noon + hours(2);
  InventoryComparison judge(first.challenge, first.digest(), first.list, first.options);
  const auto added = judge.add(second.challenge, second.digest(), second.list);
  ASSERT_FALSE(added);
  EXPECT_EQ(added.error().code, errc::stocktake_windows);
}

TEST(InventoryComparison, OneKeyForTwoSerialsOfAHostIsFound) {
  Stocktake take({"A1", "A2", "A3"});
  take.answer({"node1", {}, {{"A1"}, {"A2", true, "A1"}, {"A3"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "twice stocktake_device_twice: node1, A2");
  EXPECT_EQ(told(out, "A2"), "twice stocktake_device_twice: node1, A1");
  EXPECT_EQ(told(out, "A3"), "present stocktake_signed");
  // If the previous result has the key, the serial that it had then keeps its status.
  Stocktake before({"A1"});
  before.answer({"node1", {}, {{"A1"}}});
  const StocktakeResult old = before.judge();
  take.options.before = &old;
  EXPECT_EQ(told(take.judge(), "A1"), "present stocktake_signed");
  EXPECT_EQ(told(take.judge(), "A2"), "twice stocktake_device_twice: node1, A1");
}

TEST(InventoryComparison, OneOfAHostsAcceleratorsInAnotherHostIsFound) {
  Stocktake take({"A1", "A2", "A3", "B2", "B3"});
  take.answer({"node1", {}, devices_of({"A1", "A2", "A3"})});
  take.answer({"node2", {}, devices_of({"A1", "B2", "B3"})});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1", "node1"), "twice stocktake_device_twice: node2");
  EXPECT_EQ(told(out, "A1", "node2"), "twice stocktake_device_twice: node1");
  EXPECT_EQ(count_of(out, GpuStatus::present), 4U);
}

TEST(InventoryComparison, TheHostNearItsSiteKeepsItsGpu) {
  Stocktake take = two_sites({"A1", "B1"});
  take.answer({"s1", "south", {{"A1"}}, nullptr, {near("south")}});
  take.answer({"n1", "north", {{"B1", true, "A1"}}, nullptr, {{&beacon_of("north"), noon, 9}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "present stocktake_signed");
  EXPECT_EQ(told(out, "B1"), "twice stocktake_device_twice: south, s1, A1");
}

TEST(InventoryComparison, OneSerialInTwoHostsIsFound) {
  Stocktake take({"A1", "B1"});
  take.answer({"node1", {}, {{"A1", true, {}, "GPU-1"}}});
  take.answer({"node2", {}, {{"A1", true, "other", "GPU-2"}, {"B1"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1", "node1"), "twice stocktake_serial_twice: node2");
  EXPECT_EQ(told(out, "A1", "node2"), "twice stocktake_serial_twice: node1");
  EXPECT_EQ(told(out, "B1"), "present stocktake_signed");
}

TEST(InventoryComparison, WhoMerelyNamesAnothersSerialDoesNotHarmIt) {
  Stocktake take({"A1"});
  take.answer({"node1", {}, {{"A1", true, {}, "GPU-1"}}});
  take.answer({"node2", {}, {{"A1", false, {}, "GPU-2"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1", "node1"), "present stocktake_signed");
  EXPECT_EQ(told(out, "A1", "node2"), "twice stocktake_serial_twice: node1");
}

TEST(InventoryComparison, AHostThatAnsweredAgainIsOne) {
  const evidence::TestTpm tpm("P-256");
  Stocktake take({"A1", "A2", "A3", "A4"});
  take.answer({"node1", {}, {{"A1"}, {"A2", false}, {"A3"}}, &tpm}, "first.answer");
  take.answer({"node1.example", {}, devices_of({"A1", "A2", "A3", "A4"}), &tpm}, "second.answer");
  take.files.push_back(take.files.back());
  EXPECT_TRUE(is_complete(take.judge()));
  EXPECT_EQ(take.judge().accelerators.size(), 4U);
}

TEST(InventoryComparison, ChipsOfOneBoardShareASerial) {
  Stocktake take({"A1"});
  take.answer({"node1",
               {},
               {{"A1", true, "gb-x", "GPU-1", "NVIDIA GB200", "GB100 TEST BROM"},
                {"A1", true, "gb-y", "GPU-2", "NVIDIA GB200", "GB100 TEST BROM"}}});
  EXPECT_TRUE(is_complete(take.judge()));
  take.list.accelerators.push_back({"A1", {}, {}, {}});
  EXPECT_TRUE(is_complete(take.judge())) << "two chips for two rows";
}

TEST(InventoryComparison, AListWithDoubledSerialsIsFound) {
  Stocktake take({"A1", "A1", "A1", "B1", "B1"});
  take.answer({"node1", {}, devices_of({"A1"})});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(out.accelerators.size(), 5U);
  EXPECT_EQ(count_of(out, GpuStatus::present), 1U);
  std::vector<std::string> words;
  for (const GpuResult& one : out.accelerators)
    words.push_back(one.serial + " " + told(one));
  EXPECT_EQ(std::ranges::count(words, "A1 missing stocktake_listed_twice"), 2);
  EXPECT_EQ(std::ranges::count(words, "B1 missing stocktake_missing"), 1);
  EXPECT_EQ(std::ranges::count(words, "B1 missing stocktake_listed_twice"), 1);
}

TEST(InventoryComparison, OneTpmForTwoHostsIsFound) {
  const evidence::TestTpm tpm("P-256");
  Stocktake take({"A1", "A2", "B1"});
  take.options.tpm_keys = {tpm.area()};
  take.answer(vouching_host("node1", {"A1"}, tpm));
  EXPECT_EQ(told(take.judge(), "A1"), "vouched stocktake_vouched");
  take.answer({"node2", {}, {{"A2", false}}, &tpm});
  take.answer({"node3", {}, {{"B1"}}, &tpm});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "twice stocktake_tpm_twice: node2");
  EXPECT_EQ(told(out, "A2"), "twice stocktake_tpm_twice: node1");
  EXPECT_EQ(told(out, "B1"), "present stocktake_signed") << "it speaks for itself";
}

TEST(InventoryComparison, AnAnswerFromAnotherCityIsNotHere) {
  Stocktake take = two_sites({"A1", "A2", "A3"});
  // 1 ms corresponds to 150 km, and the site's radius is 100 km.
  take.answer(
      {"near", "south", {{"A1"}}, nullptr, {near("south"), {&beacon_of("north"), noon, 30}}});
  take.answer({"relayed", "south", {{"A2"}}, nullptr, {{&beacon_of("south"), noon, 1}}});
  take.answer({"silent", "south", {{"A3"}}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "present stocktake_signed");
  EXPECT_EQ(told(out, "A2"), "elsewhere stocktake_far: ≤ 150 km");
  EXPECT_EQ(told(out, "A3"), "elsewhere stocktake_untimed");
  take.challenge.halls.clear();
  Stocktake placeless = take;
  placeless.files.clear();
  placeless.answer({"relayed", "south", {{"A2"}}, nullptr, {{&beacon_of("south"), noon, 1}}});
  EXPECT_EQ(told(placeless.judge(), "A2"), "present stocktake_signed") << "nobody named a place";
}

TEST(InventoryComparison, TheWayToTheBeaconCounts) {
  Stocktake take = two_sites({"A1"});
  take.answer({"n1", "south", {{"A1"}}, nullptr, {near("north")}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(find(out, "A1").standing, GpuStatus::elsewhere);
  const double km =
      geo::distance(*geo::LatLon::of(24.8104, 113.5976), *geo::LatLon::of(39.9042, 116.4074))
          .value /
      1000;
  EXPECT_NEAR(*out.hosts.front().km_most, km + 30, 0.1);
}

TEST(InventoryComparison, BeaconsLocateAHostThatNamesNoSite) {
  Stocktake take = two_sites({"A1"});
  take.answer({"n1", "", {{"A1"}}, nullptr, {near("north")}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "present stocktake_signed");
  EXPECT_EQ(out.hosts.front().hall, "north");
}

TEST(InventoryComparison, ReceiptsOfOtherSessionsShowNothing) {
  Stocktake take = two_sites({"A1"});
  take.answer({"n1", "north", {{"A1"}}, nullptr, {near("north")}});
  take.answer({"n1", "north", {{"A1"}}}, "without.answer");
  const auto with = parse_answer(take.files[0].second);
  // The statement comes with the receipt of another answer.
  Stocktake mixed = take;
  const auto signed_statement = [](ByteView file) {
    cbor::Reader in(file);
    EXPECT_TRUE(in.enter_array_of(3));
    EXPECT_TRUE(in.read_text(64));
    const auto bytes = in.read_bytes(1, answer_size_max);
    return std::vector<Byte>(bytes->begin(), bytes->end());
  };
  mixed.files = {
      {"mixed.answer", print_answer(signed_statement(take.files[1].second), with->receipts)}};
  EXPECT_EQ(told(mixed.judge(), "A1"), "elsewhere stocktake_bad_receipt");
  mixed.files = {
      {"same.answer", print_answer(signed_statement(take.files[0].second), with->receipts)}};
  EXPECT_TRUE(is_complete(mixed.judge()));
}

TEST(InventoryComparison, AnswersOutsideTheWindowAreRefused) {
  const auto at = [](UnixMillis time) {
    Stocktake take = two_sites({"A1"});
    take.answer({"n1", "north", {{"A1"}}, nullptr, {near("north", time)}});
    return told(take.judge(), "A1");
  };
  // A beacon's clock is accurate to 20 ms, and may be five minutes behind the auditor's.
  EXPECT_EQ(at(noon - minutes(10) - Millis{21}), "refused stocktake_early");
  EXPECT_EQ(at(noon - minutes(10) - Millis{20}), "present stocktake_signed");
  EXPECT_EQ(at(noon + minutes(5) + Millis{20}), "present stocktake_signed");
  EXPECT_EQ(at(noon + minutes(5) + Millis{21}), "refused stocktake_late");
}

TEST(InventoryComparison, MovesSinceThePreviousResultAreReported) {
  Stocktake before = two_sites({"A1", "A2", "A3", "A4", "A5", "A6"});
  before.answer(
      {"s1", "south", devices_of({"A1", "A2", "A3", "A4", "A5"}), nullptr, {near("south")}});
  const StocktakeResult old = before.judge();
  Stocktake take = two_sites({"A1", "A2", "A3", "A4", "A5", "A6"});
  take.options.before = &old;
  take.answer({"s1",
               "south",
               {{"A1"}, {"A3", true, "new"}, {"A4", false}, {"A6", true, "A5"}},
               nullptr,
               {near("south")}});
  take.answer({"n1", "north", {{"A2"}}, nullptr, {near("north")}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "present stocktake_signed");
  EXPECT_EQ(told(out, "A2"), "moved stocktake_moved: south, s1");
  EXPECT_EQ(told(out, "A3"), "moved stocktake_replaced: south, s1");
  EXPECT_EQ(told(out, "A4"), "unsigned stocktake_fell_silent");
  EXPECT_EQ(told(out, "A5"), "missing stocktake_missing");
  EXPECT_EQ(told(out, "A6"), "moved stocktake_relabelled: A5");
}

TEST(InventoryComparison, DoubtfulPreviousEntriesAreIgnored) {
  Stocktake take({"A1"});
  take.answer({"node2", {}, {{"A1"}}});
  StocktakeResult old = take.judge();
  old.accelerators.front().serial = "A2";
  take.options.before = &old;
  EXPECT_EQ(told(take.judge(), "A1"), "moved stocktake_relabelled: A2");
  for (const GpuStatus standing : {GpuStatus::twice, GpuStatus::refused, GpuStatus::missing}) {
    old.accelerators.front().standing = standing;
    EXPECT_EQ(told(take.judge(), "A1"), "present stocktake_signed");
  }
}

TEST(InventoryComparison, SiteNamesMatchInAnySpelling) {
  Stocktake take = two_sites({"A1", "A2", "A3"});
  take.list.accelerators[0].hall = "North ";
  take.list.accelerators[1].hall = "SOUTH";
  take.list.accelerators[2].hall = "rack 7";
  take.answer({"n1", "north", devices_of({"A1", "A2", "A3"}), nullptr, {near("north")}});
  const StocktakeResult out = take.judge();
  EXPECT_EQ(told(out, "A1"), "present stocktake_signed");
  EXPECT_EQ(told(out, "A2"), "moved stocktake_other_hall: SOUTH");
  EXPECT_EQ(told(out, "A3"), "moved stocktake_other_hall: rack 7");
  take.list.accelerators[0].hall = take.list.accelerators[1].hall = "rack 6";
  EXPECT_EQ(told(take.judge(), "A3"), "present stocktake_signed") << "the list uses other names";
}

TEST(InventoryComparison, MalformedAnswerIsPartOfTheResult) {
  Stocktake take({"A1"});
  take.files = {{"a.answer", {1, 2, 3}}, {"b.answer", {}}};
  take.files.emplace_back("c.answer", std::vector<Byte>(answer_size_max + 1));
  const StocktakeResult out = take.judge();
  EXPECT_EQ(out.hosts.size(), 3U);
  EXPECT_TRUE(std::ranges::all_of(out.hosts, &HostResult::refused));
  EXPECT_EQ(told(out, "A1"), "missing stocktake_missing");
}

TEST(InventoryComparison, AListBelongsToItsChallenge) {
  Stocktake take({"A1", "A2"});
  take.list.salt = {3};
  take.challenge.expected = hash_serials(take.list);
  EXPECT_TRUE(check_list(take.challenge, take.list));
  take.list.accelerators[0].serial = "A3";
  EXPECT_EQ(check_list(take.challenge, take.list).error().code, errc::stocktake_other_list);
}

}  // namespace
}  // namespace daymark::stocktake
