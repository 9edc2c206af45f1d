// The claims about place and time, and what the reader's trust changes about them.
#include <gtest/gtest.h>

#include "daymark/geo/borders.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::stocktake {
namespace {

using evidence::Strength;
using testing::noon;

class StocktakePlace : public ::testing::Test {
 protected:
  StocktakePlace() {
    take.challenge.halls = {{"Hanoi", {210'200'000, 1'058'400'000}, 100}};
    take.challenge.beacons = {hanoi.entry, shenzhen.entry, haiphong.entry};
    reader.place_names = std::make_shared<const geo::PlaceNames>(
        geo::load_place_names(DAYMARK_SOURCE_DIR "/data/places/names.tsv").value());
    reader.query.now = noon;
    reader.query.max_age = hours(24);
    take.options.reader = &reader;
  }

  void answer(const std::vector<testing::TestTiming>& timings, std::string driver = "550") {
    take.files.clear();
    testing::TestHost host{"n1", "Hanoi", {{"A1"}}, nullptr, timings};
    host.driver = std::move(driver);
    take.answer(host);
  }

  void ask_not_in(const char* code) {
    const auto borders = geo::load_borders(DAYMARK_SOURCE_DIR "/data/borders/countries.txt");
    reader.query.zone = geo::Zone::not_in(borders.value().country(code).value());
  }

  [[nodiscard]] std::string summary() const { return summary_of(take.judge(), Language::english); }

  testing::TestBeacon hanoi = testing::beacon_at(1, {210'200'000, 1'058'400'000});
  testing::TestBeacon shenzhen = testing::beacon_at(2, {225'400'000, 1'140'600'000});
  testing::TestBeacon haiphong = testing::beacon_at(3, {208'500'000, 1'066'800'000});
  testing::Stocktake take{{"A1"}};
  ReaderChoices reader;
};

TEST_F(StocktakePlace, AWideRadiusDoesNotHideTheMeasuredRegion) {
  take.challenge.halls[0].radius_km = 1000;
  answer({{&shenzhen, noon, 0.02}});
  EXPECT_TRUE(summary().contains("km of Shenzhen")) << summary();
  EXPECT_TRUE(passes(take.judge()));
  ask_not_in("CN");
  reader.beacons = {shenzhen.entry.key};
  take.challenge.beacons[1].place = shenzhen.entry.place = {231'300'000, 1'132'600'000};
  answer({{&shenzhen, noon, 0.02}});
  EXPECT_EQ(place_basis_of(take.judge()).strength(), Strength::contradicted) << summary();
  EXPECT_FALSE(passes(take.judge()));
}

TEST_F(StocktakePlace, TheLargestDistanceIsRoundedUp) {
  answer({{&hanoi, noon, 30.002}});  // 4,497.2 km
  EXPECT_EQ(testing::told(take.judge(), "A1"), "elsewhere stocktake_far: ≤ 4498 km");
}

TEST_F(StocktakePlace, AHostAbroadIsNotMerelySlow) {
  answer({{&hanoi, noon, 30}});
  EXPECT_EQ(testing::told(take.judge(), "A1"), "elsewhere stocktake_far: ≤ 4497 km");
  EXPECT_FALSE(place_basis_of(take.judge()).is_adverse());
  const auto title = [&] {
    return title_of(take.judge(), GpuStatus::elsewhere, Language::english);
  };
  EXPECT_EQ(title(), "Not shown to be here");
  answer({{&shenzhen, noon, 0.02}});
  EXPECT_EQ(title(), "Measured elsewhere");
  EXPECT_EQ(testing::told(take.judge(), "A1"), "elsewhere stocktake_outside");
  EXPECT_EQ(place_basis_of(take.judge()).differing(), 1);
  reader.beacons = {shenzhen.entry.key};
  EXPECT_EQ(place_basis_of(take.judge()).strength(), Strength::contradicted);
  answer({{&shenzhen, noon, 0.02}}, std::string(bmc_driver));
  EXPECT_FALSE(place_basis_of(take.judge()).is_adverse()) << "only the collector is abroad";
}

TEST_F(StocktakePlace, AnAnswerFromTheSiteDoesNotHideOneFromAbroad) {
  for (const bool is_abroad : {false, true}) {
    answer({{&hanoi, noon, 0.02}});
    take.answer(
        {"n1", "Hanoi", {{"A1"}}, nullptr, {{&shenzhen, noon + minutes(1), is_abroad ? 0.02 : 30}}},
        "again");
    EXPECT_EQ(passes(take.judge()), !is_abroad);
    EXPECT_EQ(summary().contains("km of Shenzhen"), is_abroad) << summary();
  }
}

TEST_F(StocktakePlace, TwoBeaconsTogetherCanShowTheSite) {
  take.challenge.halls[0].place = {209'350'000, 1'062'600'000};
  take.challenge.halls[0].radius_km = 60;
  answer({{&hanoi, noon, 0.33}});
  EXPECT_FALSE(is_complete(take.judge()));
  answer({{&hanoi, noon, 0.33}, {&haiphong, noon, 0.33}});
  EXPECT_TRUE(is_complete(take.judge()));
}

TEST_F(StocktakePlace, ACountryNeedsARecentMeasurementByATrustedBeacon) {
  ask_not_in("CN");
  answer({{&hanoi, noon, 0.02}});
  EXPECT_FALSE(passes(take.judge()));
  EXPECT_TRUE(summary().contains("--trust")) << summary();
  reader.beacons = {hanoi.entry.key};
  EXPECT_TRUE(passes(take.judge()));
  EXPECT_TRUE(summary().contains("not in mainland China.")) << summary();
  EXPECT_EQ(place_basis_of(take.judge()).strength(), Strength::reported);
  reader.query.now = noon + hours(25);
  EXPECT_FALSE(passes(take.judge()));
  EXPECT_EQ(place_basis_of(take.judge()).strength(), Strength::not_shown);
}

TEST_F(StocktakePlace, AnUntrustedBeaconCanShowADifferenceThatTheTrustedOnesMiss) {
  ask_not_in("VN");
  take.challenge.halls.clear();
  reader.beacons = {shenzhen.entry.key};
  answer({{&shenzhen, noon, 10}, {&hanoi, noon, 0.02}});
  EXPECT_EQ(place_basis_of(take.judge()).differing(), 1);
}

TEST_F(StocktakePlace, OnlyTheReadersBeaconOrChallengeProvesTheDate) {
  const auto date = [&] { return total_basis(take.judge(), time_basis_of).strength(); };
  answer({{&hanoi, noon, 0.02}});
  EXPECT_EQ(date(), Strength::reported);
  reader.beacons = {hanoi.entry.key};
  EXPECT_EQ(date(), Strength::proved);
  reader.beacons.clear();
  reader.challenges = {take.digest()};
  EXPECT_EQ(date(), Strength::proved);
  take.challenge.number = scheduled_nonce(take.list.salt);
  answer({{&hanoi, noon, 0.02}});
  reader.challenges = {take.digest()};
  EXPECT_EQ(date(), Strength::reported);
}

TEST_F(StocktakePlace, AWindowInTheFutureProvesNothing) {
  take.challenge.beacons.clear();
  answer({});
  EXPECT_TRUE(is_complete(take.judge()));
  reader.query.now = noon - hours(1);
  EXPECT_EQ(testing::told(take.judge(), "A1"), "refused stocktake_future");
}

TEST(StocktakeHistory, TwoGpusOnOneBoardKeepTheirKeys) {
  testing::Stocktake take({"A1", "A1"});
  take.answer({"n1",
               {},
               {{"A1", true, "a", "GPU-a", "GB200", "GB100 TEST BROM"},
                {"A1", true, "b", "GPU-b", "GB200", "GB100 TEST BROM"}}});
  const StocktakeResult before = take.judge();
  take.options.before = &before;
  EXPECT_TRUE(is_complete(take.judge()));
}

}  // namespace
}  // namespace daymark::stocktake
