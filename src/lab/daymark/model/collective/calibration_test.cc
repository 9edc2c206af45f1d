#include "daymark/model/collective/calibration.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/model/collective/errors.h"
#include "daymark/model/collective/model_internal.h"

namespace daymark::collective {
namespace {

constexpr double mib = 1 << 20;
const std::string catalog_folder = DAYMARK_SOURCE_DIR "/data/catalog";

/// Shares: 0.1 is one tenth too much or too little.
struct Errors {
  double sum = 0;
  double most = 0;
  int count = 0;

  void add(double error) {
    sum += std::abs(error);
    most = std::max(most, std::abs(error));
    ++count;
  }

  /// 0 without any.
  [[nodiscard]] double mean() const { return sum / std::max(count, 1); }
};

class Calibration : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(read("validation.csv")); }

  /// Takes the measurements of a table of the catalogue.
  testing::AssertionResult read(const std::string& name) {
    const auto catalog = catalog::load_catalog(catalog_folder);
    const auto text = read_text(catalog_folder + "/" + name);
    if (!catalog || !text) return testing::AssertionFailure() << "no " << name;
    const auto measured = read_measurements(*text, name, *catalog);
    if (!measured) return testing::AssertionFailure() << measured.error().subject;
    measured_ = *measured;
    return testing::AssertionSuccess();
  }

  [[nodiscard]] std::vector<Measurement> without(std::string_view curve) const {
    std::vector<Measurement> out;
    std::ranges::copy_if(measured_, std::back_inserter(out),
                         [&](const Measurement& one) { return one.curve != curve; });
    return out;
  }

  /// Of a curve, from `bytes` up.
  [[nodiscard]] Errors errors(std::string_view curve, const Losses& losses,
                              double bytes = 0) const {
    Errors out;
    for (const Measurement& one : measured_)
      if (one.curve == curve && one.what.bytes >= bytes) out.add(error_of(one, losses));
    return out;
  }

  std::vector<Measurement> measured_;
};

TEST_F(Calibration, TheTableOfLossesIsWhatThisFitGives) {
  const Losses fitted = fit(measured_);
  for (const LossName& loss : loss_names) {
    const double given = published_losses().*(loss.value);
    ASSERT_NEAR(given / (fitted.*(loss.value)), 1, 0.005)
        << loss.name << "\ndata/catalog/losses.csv should be:\n"
        << table_of(fitted);
  }
}

struct Bar {
  std::string_view curve;
  double mean;
  double most;
};

TEST_F(Calibration, TheModelMeetsTheCurvesThatItWasFittedTo) {
  for (const Bar& bar : {Bar{"h100-nvls", 0.08, 0.25}, Bar{"gb200x4-ring", 0.08, 0.25},
                         Bar{"h100-ring", 0.03, 0.03}, Bar{"simai-nv1", 0.04, 0.08},
                         Bar{"cm384-dispatch", 0.05, 0.10}, Bar{"h800-dispatch", 0.05, 0.10}}) {
    const Errors found = errors(bar.curve, published_losses());
    EXPECT_LT(found.mean(), bar.mean) << bar.curve;
    EXPECT_LT(found.most, bar.most) << bar.curve;
  }
}

TEST_F(Calibration, ACurveThatIsLeftOutIsStillMet) {
  // Huawei's dispatch is not here: no other curve speaks for what its programs take.
  for (const Bar& bar : {Bar{"h100-nvls", 0.085, 0.25}, Bar{"gb200x4-ring", 0.08, 0.25},
                         Bar{"h100-ring", 0.03, 0.03}, Bar{"simai-nv1", 0.03, 0.08},
                         Bar{"h20x16", 0.08, 0.25}, Bar{"h800-dispatch", 0.15, 0.25}}) {
    const Losses losses = fit(without(bar.curve));
    const Errors found = errors(bar.curve, losses);
    const Errors large = errors(bar.curve, losses, 256 * mib);
    fmt::print("{:<15} left out: mean {:4.1f} %, most {:4.1f} %, from 256 MiB {:4.1f} %\n",
               bar.curve, 100 * found.mean(), 100 * found.most, 100 * large.mean());
    EXPECT_LT(found.mean(), bar.mean) << bar.curve;
    EXPECT_LT(found.most, bar.most) << bar.curve;
    if (large.count == 0) continue;
    EXPECT_LT(large.mean(), 0.03) << bar.curve;
  }
}

/// Not fitted to, but known when the form of the model was chosen: no blind test.
TEST_F(Calibration, CurvesOutsideTheFitAreMet) {
  ASSERT_TRUE(read("outside.csv"));
  for (const std::string_view curve : {"h200-nvls", "gb200x4-ring", "nvl72-nvls"}) {
    const Errors found = errors(curve, published_losses());
    const Errors large = errors(curve, published_losses(), 256 * mib);
    fmt::print("{:<15} outside: mean {:4.1f} %, most {:4.1f} %, from 256 MiB {:4.1f} %\n", curve,
               100 * found.mean(), 100 * found.most, 100 * large.mean());
    EXPECT_GE(found.count, 10) << curve;
    EXPECT_LT(found.mean(), 0.08) << curve;
    EXPECT_LT(found.most, 0.25) << curve;
    EXPECT_LT(large.mean(), 0.03) << curve;
  }
}

TEST_F(Calibration, PortsOfASupernodeGiveTheShareThatWasReadFromThem) {
  // Table 1 of arXiv:2506.12708: 164 and 167 GB/s of a die's 196. No fit saw these.
  EXPECT_NEAR(port_share(196, published_losses()), 165.5 / 196, 0.03);
}

TEST(Measurements, RowsThatCanNotBeComparedAreNamed) {
  const auto catalog = catalog::load_catalog(catalog_folder);
  ASSERT_TRUE(catalog);
  const std::string header = "id,system,ranks,operation,method,size_bytes,quantity,value\n";
  for (const char* row :
       {"a-1,hgx-h100,1,all_reduce,ring,8,busbw,1\n", "a-1,hgx-h100,8,all_reduce,ring,,busbw,1\n",
        "a-1,hgx-h100,8,all_reduce,ring,8,busbw,-1\n",
        "a-1,hgx-h100,8,moe_dispatch,x,,bandwidth_per_rank,1\n"}) {
    const auto read = read_measurements(header + row, "mine.csv", *catalog);
    ASSERT_FALSE(read) << row;
    EXPECT_EQ(read.error().error.code, errc::collective_measurement);
    EXPECT_EQ(read.error().subject, "mine.csv");
  }
}

TEST(LossTable, EveryLossIsNeededAndAboveNothing) {
  const std::string whole = table_of(published_losses());
  ASSERT_TRUE(losses_of(whole, "losses.csv"));
  EXPECT_FALSE(losses_of(whole.substr(0, whole.rfind("dispatch_ascend_us")), "losses.csv"));
  EXPECT_FALSE(losses_of(whole + "hop_us,0,us,x\n", "losses.csv"));
  EXPECT_FALSE(losses_of(whole + "hope_us,1,us,x\n", "losses.csv"));
}

}  // namespace
}  // namespace daymark::collective
