#include "daymark/inventory/stocktake/new_stocktake.h"

#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/parse_locations.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::stocktake {
namespace {

class CreateStocktake : public ::testing::Test {
 protected:
  CreateStocktake() { draft.until = {60'000}; }

  [[nodiscard]] Outcome<NewStocktake> create(std::string_view table) {
    DAYMARK_CHECK(write_text(directory.path() + "/gpus.csv", table));
    DAYMARK_TRY(InventoryList inventory, read_inventory_list(directory.path() + "/gpus.csv"));
    return create_stocktake(draft, std::move(inventory), random);
  }

  tlog::testing::TemporaryFolder directory;
  const std::string challenge_path = directory.path() + "/site.challenge";
  const std::string list_path = directory.path() + "/site.list";
  crypto::SeededRandom random{1};
  Challenge draft;
};

TEST_F(CreateStocktake, WritesAChallengeAndAPrivateListThatMatch) {
  const auto created = create("Serial,Model\n1650324012345,H20\n,H20\n1650324012346,H20\n");
  ASSERT_TRUE(created);
  ASSERT_TRUE(write_stocktake(*created, challenge_path, false));
  const Challenge challenge = parse_challenge(read_file(challenge_path).value()).value();
  const ExpectedList list = parse_expected(read_secret(list_path).value()).value();
  EXPECT_TRUE(check_list(challenge, list));
  EXPECT_EQ(challenge.expected.size(), 2U);
  EXPECT_EQ(list.skipped_rows, 1U);
  EXPECT_NE(challenge.number, Digest{});
  EXPECT_NE(list.salt, Digest{});
  EXPECT_NE(list.salt, challenge.number);
}

TEST_F(CreateStocktake, OverwritesOnlyOnRequestAndLeavesNoStrayList) {
  const NewStocktake created = create("Serial\n1650324012345\n").value();
  ASSERT_TRUE(write_text(challenge_path, "earlier"));
  const auto refused = write_stocktake(created, challenge_path, false);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().error.code, errc::file_exists);
  EXPECT_THAT(refused.error().detail, ::testing::HasSubstr("--overwrite"));
  EXPECT_FALSE(std::filesystem::exists(list_path));
  ASSERT_TRUE(write_stocktake(created, challenge_path, true));
  EXPECT_EQ(read_file(challenge_path).value(), created.challenge_file);
  EXPECT_EQ(read_secret(list_path).value(), created.list_file);
}

TEST_F(CreateStocktake, NamesTheOptionThatHostsWouldReject) {
  draft.halls = {{"north", {}, 1}, {"north", {}, 1}};
  EXPECT_EQ(create("Serial\n1650324012345\n").error().subject, "--site-location");
  draft.title.assign(title_size_max + 1, 'x');
  EXPECT_EQ(create("Serial\n1650324012345\n").error().subject, "--title");
}

TEST_F(CreateStocktake, FindsSitesThatNeedAWarning) {
  draft.halls = {{"NORTH 1", {}, 1}};
  const NewStocktake created =
      create("Serial,Site,Model\n1650324012345,south,H20\n1650324012346,north-1,H20\n").value();
  EXPECT_THAT(listed_sites(created.inventory), ::testing::ElementsAre("north-1", "south"));
  EXPECT_THAT(sites_not_in_challenge(created), ::testing::ElementsAre("south"));
}

TEST_F(CreateStocktake, FindsSitesThatNoBeaconCanConfirm) {
  // One degree of the equator is 111.3 km, and a radius of 0 sets no limit.
  for (const char* site : {"near=0,1,112", "far=0,1,111", "unlimited=0,1,0"})
    draft.halls.push_back(parse_site(site).value());
  EXPECT_THAT(sites_far_from_beacons(draft), ::testing::IsEmpty());
  draft.beacons.emplace_back();
  EXPECT_THAT(sites_far_from_beacons(draft), ::testing::ElementsAre("far"));
  draft.beacons.emplace_back().place = draft.halls.back().place;
  EXPECT_THAT(sites_far_from_beacons(draft), ::testing::IsEmpty());
}

TEST(ParseSite, ReadsNameCoordinatesAndRadius) {
  const Site site = parse_site("a=b = 1.35, -103.82, 40").value();
  EXPECT_EQ(site.name, "a=b");
  EXPECT_EQ(site.place.latitude, 13'500'000);
  EXPECT_EQ(site.place.longitude, -1'038'200'000);
  EXPECT_EQ(site.radius_km, 40U);
  EXPECT_EQ(parse_site("north=1,2")->radius_km, 500U);
  for (const char* text : {"north", "=1,2", "n=1", "n=91,2", "n=1,2,1.5", "n=1,2,20039"})
    EXPECT_FALSE(parse_site(text)) << text;
}

TEST(ParseBeacons, TakesNameAndKeyFromTheKeyFile) {
  const tlog::testing::TemporaryFolder directory;
  const std::string file = directory.path() + "/b1.pub";
  crypto::PublicKeys keys;
  keys.name = "jurong";
  keys.sign = crypto::ed25519_public(crypto::SecretKey{{7}});
  keys.seal = crypto::x25519_public(crypto::ExchangeSecretKey{{8}});
  ASSERT_TRUE(write_text(file, crypto::print_public_keys(keys)));
  const auto beacons = parse_beacons({file + "=1.29,103.85,192.0.2.1:4460"}, "");
  ASSERT_TRUE(beacons);
  ASSERT_EQ(beacons->size(), 1U);
  EXPECT_EQ(beacons->front().name, "jurong");
  EXPECT_EQ(beacons->front().key, keys.sign);
  EXPECT_EQ(beacons->front().place.latitude, 12'900'000);
  EXPECT_EQ(beacons->front().address, "192.0.2.1:4460");
  EXPECT_FALSE(parse_beacons({"jurong=192.0.2.1:4460"}, "")) << "a name needs a charter";
}

}  // namespace
}  // namespace daymark::stocktake
