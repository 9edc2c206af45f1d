#include "daymark/locate/fence_inputs.h"

#include <gtest/gtest.h>

namespace daymark::locate {

namespace {

TEST(FenceInputs, AZoneIsAUnionOrAnExclusion) {
  const geo::Borders borders =
      geo::load_borders(DAYMARK_SOURCE_DIR "/data/borders/countries.txt").value();
  const auto contains = [&](const ZoneSpec& spec, const char* place) {
    const geo::Cell cell = geo::cell_at(geo::LatLon::parse(place).value());
    return build_zone(spec, borders).value().relation(cell) == geo::Relation::inside;
  };
  const AreaSpec countries{{"DE", "FR"}, {}};
  const ZoneSpec with_circle{countries, {}, "1.35,103.82", 100};
  EXPECT_TRUE(contains(with_circle, "48.86,2.35"));
  EXPECT_TRUE(contains(with_circle, "1.3,103.8"));
  EXPECT_FALSE(contains(with_circle, "40.42,-3.70"));
  const ZoneSpec elsewhere{{}, countries, {}, 0};
  EXPECT_FALSE(contains(elsewhere, "50.11,8.68"));
  EXPECT_TRUE(contains(elsewhere, "40.42,-3.70"));
  const AreaSpec unknown{{"QQ"}, {}};
  EXPECT_EQ(build_zone({unknown, {}, {}, 0}, borders).error().subject, "QQ");
}

TEST(FenceInputs, BeaconsComeFromTheCharterInDegrees) {
  order::Charter charter;
  charter.beacons[0].name = "north";
  charter.beacons[0].place = {501'100'000, -86'800'000};
  charter.beacon_count = 1;
  const FenceBeacon beacon = fence_beacons(charter).value().at(0);
  EXPECT_EQ(beacon.id, "north");
  EXPECT_NEAR(beacon.place.latitude(), 50.11, 1e-9);
  EXPECT_NEAR(beacon.place.longitude(), -8.68, 1e-9);
}

}  // namespace

}  // namespace daymark::locate
