// The answers of clouds in stocktakes and dossiers, under test roots.
#include <gtest/gtest.h>

#include "daymark/dossier/dossier_testing.h"
#include "daymark/dossier/summary.h"
#include "daymark/evidence/cvm/platform_testing.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/record.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"
#include "daymark/inventory/stocktake/totals.h"

namespace daymark::dossier::testing {
namespace {

class CloudAudit : public ::testing::Test {
 protected:
  using Take = stocktake::testing::Stocktake;
  using Status = stocktake::GpuStatus;

  CloudAudit() {
    options_.as_of = evidence::test_time + minutes(10);
    options_.reports = &maker_.verifier();
    options_.cloud_verifier = &verifier_;
  }

  [[nodiscard]] Take start(const std::string& serial, const std::string& title = "cloud") const {
    Take out({serial}, title);
    out.challenge.expected = stocktake::hash_serials(out.list);
    out.options.cloud_verifier = &verifier_;
    return out;
  }

  /// The answer of a VM with the GPU that hosts know as "A".
  std::string answer_to(const Digest& nonce) {
    namespace simulated = evidence::cvm::simulated;
    simulated::overwrite(host_.body, 520, text_of(nonce));
    simulated::Json out{{"intel_quote", simulated::hex(host_.quote())}, {"price", 3}};
    out["gpus"].push_back({{"certificate", simulated::base64(maker_.chain_of("A"))},
                           {"evidence", simulated::base64(text_of(maker_.sign_report(nonce)))}});
    return out.dump();
  }

  [[nodiscard]] Take answered(Take take) {
    const auto add = [&](const char* name, const std::string& text) {
      take.files.emplace_back(name, std::vector<Byte>(text.begin(), text.end()));
    };
    add("cloud.json", answer_to(take.digest()));
    add("intel.json", host_.collateral().dump());
    return take;
  }

  [[nodiscard]] Take answered_by_host() const {
    Take out = start("A", "host");
    out.answer({"n1", {}, {{"A"}}});
    return out;
  }

  void put_record(const std::string& name, const Take& take) {
    stocktake::Record record;
    record.head.challenges.push_back({print_challenge(take.challenge), print_expected(take.list)});
    record.answers.assign(take.files.begin(), take.files.end());
    folder_.put(name, text_of(print_record(record)));
  }

  [[nodiscard]] Line line(Proof proof) const {
    return line_in(dossier_of(folder_, options_), proof);
  }

  stocktake::testing::TestMaker& maker_ = stocktake::testing::maker();
  evidence::cvm::AnswerVerifier verifier_{
      evidence::Verifier::create().value(),
      evidence::NvidiaVerifier(evidence::ChainVerifier::create(maker_.root()).value()),
      evidence::cvm::simulated::roots_of({})};
  std::string key_ =
      stocktake::serial_from_key(answered_by_host().judge().accelerators.at(0).device);
  evidence::cvm::simulated::IntelHost host_;
  FolderInMemory folder_;
  ExamineOptions options_;
};

TEST_F(CloudAudit, ProvesIdentityOnceAndNothingElse) {
  const auto result = answered(answered(start(key_))).judge();
  EXPECT_TRUE(passes(result));
  ASSERT_EQ(result.accelerators.size(), 1U);
  EXPECT_EQ(basis_of(result).strength(), evidence::Strength::proved);
  EXPECT_EQ(place_basis_of(result).shown(), 0U);
  EXPECT_EQ(model_basis_of(result.accelerators[0]).shown(), 0U);
  EXPECT_TRUE(to_text(result, Language::english).contains("Physical attacks"));
  EXPECT_TRUE(
      to_text(result, Language::simplified_chinese).contains("未经检查：cloud.json:.price"));
}

TEST_F(CloudAudit, OnlyAGenuineAnswerShowsItsGpus) {
  Take undecided = answered(start(key_));
  undecided.files.pop_back();
  Take replayed = answered(start(key_));
  replayed.challenge.title = "later";
  host_.body[120] = 1;  // The guest can be debugged.
  for (const auto& [take, invalid] :
       {std::pair(undecided, 0U), std::pair(replayed, 0U), std::pair(answered(start(key_)), 1U)}) {
    EXPECT_EQ(count_of(take.judge(), Status::missing), 1U);
    put_record("a.record", take);
    EXPECT_EQ(line(Proof::genuine).state, State::missing);
    EXPECT_EQ(adverse_files(dossier_of(folder_, options_)), invalid);
  }
}

TEST_F(CloudAudit, DoesNotEscapeBeacons) {
  Take take = start(key_);
  take.challenge.beacons = {stocktake::testing::beacon_at(1, {}).entry};
  EXPECT_EQ(count_of(answered(take).judge(), Status::elsewhere), 1U);
}

TEST_F(CloudAudit, AcceptsLaterCollateralButNotExpiredCollateral) {
  constexpr std::time_t now = evidence::cvm::simulated::now_seconds;
  host_.pck_crl.from = now + 600;
  EXPECT_TRUE(passes(answered(start(key_)).judge()));
  host_.pck_crl.from = now - 900;
  host_.pck_crl.until = now - 600;
  EXPECT_FALSE(passes(answered(start(key_)).judge()));
}

TEST_F(CloudAudit, KeysLinkCloudsAndHosts) {
  EXPECT_TRUE(passes(answered(answered_by_host()).judge()));
  Take host = answered_by_host();
  const auto by_serial = host.judge();
  Take cloud = answered(start("A"));
  EXPECT_EQ(count_of(cloud.judge(), Status::unexpected), 1U);
  cloud.options.before = &by_serial;
  EXPECT_TRUE(passes(cloud.judge()));
  const auto by_key = answered(start(key_)).judge();
  host.options.before = &by_key;
  EXPECT_TRUE(passes(host.judge()));
}

TEST_F(CloudAudit, RecordOutlivesItsCollateralAndIsDatedByTrust) {
  const Take take = answered(start(key_));
  put_record("a.record", take);
  options_.as_of = evidence::test_time + hours(1500);
  EXPECT_EQ(line(Proof::stocktake).state, State::proved);
  EXPECT_TRUE(line(Proof::stocktake).is_date_reported);
  options_.trust.charters = {take.digest()};
  EXPECT_FALSE(line(Proof::stocktake).is_date_reported);
}

TEST_F(CloudAudit, SeparateFilesFormAStocktake) {
  const Take take = answered(start(key_));
  folder_.put("a.challenge", text_of(print_challenge(take.challenge)));
  folder_.put("a.list", text_of(print_expected(take.list)));
  for (const auto& [name, content] : take.files)
    folder_.put(name, text_of(content));
  options_.as_of = evidence::test_time + hours(1500);
  EXPECT_EQ(line(Proof::stocktake).state, State::proved);
}

TEST_F(CloudAudit, DossierCountsAGpuOnceOverAllFiles) {
  const Digest nonce = crypto::sha256(bytes_of("nonce"));
  folder_.put("cloud.json", answer_to(nonce)).put("intel.json", host_.collateral().dump());
  EXPECT_EQ(line(Proof::genuine).state, State::missing);
  options_.trust.charters = {nonce};
  EXPECT_EQ(line(Proof::genuine).state, State::proved);
  put_record("a.record", answered(start(key_)));
  put_record("b.record", answered_by_host());
  const Dossier dossier = dossier_of(folder_, options_);
  EXPECT_EQ(dossier.serials, std::vector<std::string>{"A"});
  EXPECT_EQ(adverse_files(dossier), 0U);
}

}  // namespace
}  // namespace daymark::dossier::testing
