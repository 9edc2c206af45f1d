#include <map>

#include <gtest/gtest.h>

#include "daymark/geo/errors.h"
#include "daymark/geo/geo_testing.h"
#include "daymark/geo/place_names.h"

namespace daymark::geo {
namespace {

struct MarginTest : ::testing::Test {
  [[nodiscard]] Zone in(const std::vector<std::string>& names) const {
    return Zone::in(borders.area(names).value());
  }

  /// The verdict for a machine that is within 3 km of the place.
  static Verdict verdict(LatLon place, const Zone& zone) {
    return Region::of(std::vector{Disc{place, 3000, 0}}, 0)->decide(zone).verdict;
  }

  Borders borders = shipped_borders();
};

TEST_F(MarginTest, NoShippedCityIsOutsideItsCountry) {
  const PlaceNames names = load_place_names(DAYMARK_SOURCE_DIR "/data/places/names.tsv").value();
  // The borders draw these territories as parts of other countries.
  const std::map<std::string, std::string> parents{{"BQ", "NL"}, {"GF", "FR"}, {"GP", "FR"},
                                                   {"MQ", "FR"}, {"RE", "FR"}, {"SJ", "NO"},
                                                   {"YT", "FR"}};
  std::set<std::string> refused;
  for (const City& city : names.cities()) {
    const std::string& code =
        parents.contains(city.country) ? parents.at(city.country) : city.country;
    if (borders.find(code) == nullptr) {
      refused.insert(code);
    } else {
      EXPECT_NE(verdict(city.place, in({code})), Verdict::outside) << city.name[0];
    }
  }
  EXPECT_EQ(refused, (std::set<std::string>{"GI", "TV"}));
}

TEST_F(MarginTest, LandThatTheLinesOmitIsUndecided) {
  // Yangshan, Shengsi, Tuas, Heligoland, Lampedusa and Ceuta.
  for (const auto& [place, code] : {std::pair(at(30.62, 122.06), "CN"),
                                    {at(30.72, 122.45), "CN"},
                                    {at(1.27, 103.62), "SG"},
                                    {at(54.18, 7.88), "DE"},
                                    {at(35.51, 12.6), "IT"},
                                    {at(35.89, -5.32), "ES"}}) {
    EXPECT_EQ(verdict(place, in({code}).without_margin()), Verdict::outside) << code;
    EXPECT_EQ(verdict(place, in({code})), Verdict::undecided) << code;
  }
}

TEST_F(MarginTest, OnlyANeighbourOutsideTheAreaNarrowsIt) {
  const LatLon jogbani = at(26.42, 87.25);  // It is in India, but the lines put it in Nepal.
  EXPECT_EQ(verdict(jogbani, in({"NP"})), Verdict::undecided);
  EXPECT_EQ(verdict(jogbani, in({"NP", "IN"})), Verdict::inside);
  EXPECT_EQ(verdict(at(1.35, 103.82), in({"SG"})), Verdict::inside);
}

TEST_F(MarginTest, AGroupCoversItsMembers) {
  using Names = std::vector<std::string>;
  EXPECT_TRUE(borders.covers(Names{"d:5", "MY"}, Names{"cn", "my"}));
  EXPECT_FALSE(borders.covers(Names{"CN"}, Names{"D:5"}));
}

TEST_F(MarginTest, AGroupHasItsDateAndItsMembers) {
  const Zone zone = in({"d:5", " mo"});
  EXPECT_EQ(zone.describe(), "in D:5@2026-07-23+MO");
  EXPECT_EQ(verdict(at(35.7, 51.4), zone), Verdict::inside);
  EXPECT_EQ(verdict(at(21.02, 105.84), zone), Verdict::outside);
  EXPECT_EQ(verdict(at(21.02, 105.84), in({"D:1@2026-07-23", "D:4"})), Verdict::inside);
  EXPECT_EQ(borders.area(std::vector<std::string>{"D:5@2020-01-01"}).error().error.code,
            errc::country_unknown);
}

TEST_F(MarginTest, AnIntersectionNeedsAllItsParts) {
  const Zone zone = Zone::all_of(
      {Zone::within(at(21, 106), {1e6}).value(), Zone::not_in(borders.country("CN").value())});
  EXPECT_EQ(verdict(at(21, 106), zone), Verdict::inside);
  EXPECT_EQ(verdict(at(25, 106), zone), Verdict::outside);
  EXPECT_EQ(verdict(at(1, 106), zone), Verdict::outside);
}

}  // namespace
}  // namespace daymark::geo
