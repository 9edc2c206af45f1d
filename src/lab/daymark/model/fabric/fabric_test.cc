#include "daymark/model/fabric/fabric.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "daymark/catalog/errors.h"
#include "daymark/model/fabric/errors.h"

namespace daymark::fabric {
namespace {

const catalog::Catalog& shipped() {
  static const catalog::Catalog catalog =
      catalog::load_catalog(DAYMARK_SOURCE_DIR "/data/catalog").value();
  return catalog;
}

struct Published {
  const char* system;
  std::uint32_t domain;
  double scale_up_gb_per_s;  // One way.
  double scale_out_gb_per_s;
  bool reduces_in_switch;
};

TEST(Fabric, KnowsTheSystemsAsPublished) {
  for (const Published& one : {Published{"cm384", 384, 392, 50, false},
                               {"atlas900-sc", 384, 392, 50, false},
                               {"nvl72", 72, 900, 50, true},
                               {"gb300-nvl72", 72, 900, 100, true},
                               {"hgx-h100", 8, 450, 50, true},
                               {"hgx-h200", 8, 450, 50, true},
                               {"hgx-h20", 8, 450, 50, true},
                               {"hgx-h800", 8, 200, 50, true},
                               {"hgx-b200", 8, 900, 50, true}}) {
    const Fabric fabric = fabric_of(shipped(), one.system, 165'000).value();
    EXPECT_EQ(fabric.system, one.system);
    EXPECT_EQ(fabric.chips, 165'000U);
    EXPECT_EQ(fabric.domain, one.domain) << one.system;
    EXPECT_EQ(fabric.scale_up.gb_per_s, one.scale_up_gb_per_s) << one.system;
    EXPECT_EQ(fabric.scale_out.gb_per_s, one.scale_out_gb_per_s) << one.system;
    EXPECT_EQ(fabric.reduces_in_switch, one.reduces_in_switch) << one.system;
    EXPECT_GT(fabric.scale_up.latency_us, 0) << one.system;
    EXPECT_GT(fabric.scale_out.latency_us, fabric.scale_up.latency_us) << one.system;
  }
}

TEST(Fabric, FillsDomainsAndJoinsThem) {
  EXPECT_EQ(fabric_of(shipped(), "cm384", 384)->domains(), 1U);
  EXPECT_EQ(fabric_of(shipped(), "cm384", 385)->domains(), 2U);
  EXPECT_EQ(fabric_of(shipped(), "atlas900-sc", 165'000)->domains(), 430U);
  const Fabric few = fabric_of(shipped(), "cm384", 16).value();
  EXPECT_EQ(few.domain, 16U);
  EXPECT_EQ(few.scale_out.gb_per_s, 0) << "there is nothing to join";
}

TEST(Fabric, IsNearerWithinANode) {
  EXPECT_EQ(fabric_of(shipped(), "cm384", 8)->scale_up.latency_us, 1.2);
  EXPECT_EQ(fabric_of(shipped(), "cm384", 9)->scale_up.latency_us, 1.9);
}

TEST(Fabric, RefusesImpossibleNumbers) {
  for (const std::uint32_t chips : {0U, max_chips + 1}) {
    const Failure failure = fabric_of(shipped(), "cm384", chips).error();
    EXPECT_EQ(failure.error.code, errc::fabric_ranks);
    EXPECT_NE(failure.detail.find("between 1 and 524288"), std::string::npos) << failure.detail;
  }
  EXPECT_TRUE(fabric_of(shipped(), "cm384", max_chips));
}

TEST(Fabric, NamesWhatIsMissingAndWhatWorks) {
  const Failure unknown = fabric_of(shipped(), "cm385", 8).error();
  EXPECT_EQ(unknown.error.code, errc::catalog_unknown);
  EXPECT_NE(unknown.detail.find("cm384, "), std::string::npos) << unknown.detail;

  // Its accelerators are of many kinds.
  const Failure mixed = fabric_of(shipped(), "openb-2023", 8).error();
  EXPECT_EQ(mixed.error.code, errc::fabric_unknown);
  EXPECT_NE(mixed.detail.find("hgx-h20"), std::string::npos) << mixed.detail;

  // How its pods are joined is not published: one pod works, two don't.
  EXPECT_TRUE(fabric_of(shipped(), "atlas950-pod", 8192));
  const Failure pods = fabric_of(shipped(), "atlas950-pod", 8193).error();
  EXPECT_EQ(pods.error.code, errc::fabric_unknown);
  EXPECT_TRUE(pods.detail.starts_with("scaleout_gbit_per_s_one_way is not known")) << pods.detail;
  EXPECT_EQ(pods.detail.find("atlas950-pod"), std::string::npos) << pods.detail;
}

TEST(Fabric, ListsTheSystemsThatWork) {
  const std::vector<std::string> known = known_systems(shipped());
  EXPECT_NE(std::ranges::find(known, "hgx-h20"), known.end());
  EXPECT_EQ(std::ranges::find(known, "helios-earth"), known.end());
  for (const std::string& system : known)
    EXPECT_TRUE(fabric_of(shipped(), system, 2)) << system;
}

}  // namespace
}  // namespace daymark::fabric
