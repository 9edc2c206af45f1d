#include "daymark/inventory/stocktake/compare_files.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/result_print.h"
#include "daymark/inventory/stocktake/stocktake_testing.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::stocktake {
namespace {

/// The list has A1 and A2, and node1 has answered for A1.
class CompareFiles : public ::testing::Test {
 protected:
  void SetUp() override {
    stocktake.challenge.expected = hash_serials(stocktake.list);
    ASSERT_TRUE(write_file(path("site.challenge"), print_challenge(stocktake.challenge)));
    ASSERT_TRUE(write_file(path("site.list"), print_expected(stocktake.list)));
    ASSERT_TRUE(write_text(path("root.pem"), testing::maker().root()));
    ASSERT_TRUE(make_folder(path("answers")));
    answer_as("node1");
    options.files = {path("site.challenge"), path("answers")};
    options.simulation_root = path("root.pem");
  }

  [[nodiscard]] std::string path(const std::string& name) const {
    return directory.path() + "/" + name;
  }

  void answer_as(const std::string& host, const std::vector<std::string>& serials = {"A1"}) {
    stocktake.answer({host, "", testing::devices_of(serials)});
    ASSERT_TRUE(write_file(path("answers/renamed.bin"), stocktake.files.back().second));
  }

  [[nodiscard]] Outcome<StocktakeResult> compare() const {
    return compare_files(options, testing::noon + hours(24));
  }

  [[nodiscard]] std::string summary() const {
    return summary_of(compare().value(), Language::english);
  }

  tlog::testing::TemporaryFolder directory;
  testing::Stocktake stocktake{{"A1", "A2"}};
  CompareFilesOptions options;
};

TEST_F(CompareFiles, RecognisesAnswersByContentOrExtension) {
  ASSERT_TRUE(write_text(path("answers/broken.answer"), "not an answer"));
  ASSERT_TRUE(write_text(path("answers/notes.txt"), "not an answer"));
  ASSERT_TRUE(write_file(path("answers/unfinished.part"), stocktake.files.back().second));
  const StocktakeResult result = compare().value();
  EXPECT_EQ(testing::find(result, "A1").standing, GpuStatus::present);
  EXPECT_EQ(testing::find(result, "A2").standing, GpuStatus::missing);
  std::vector<std::string> files;
  files.reserve(result.hosts.size());
  for (const HostResult& host : result.hosts)
    files.push_back(host.file);
  EXPECT_THAT(files, ::testing::UnorderedElementsAre("broken.answer", "renamed.bin"));
}

TEST_F(CompareFiles, ChecksCertificatesAtTheEndOfTheWindowByDefault) {
  EXPECT_EQ(compare()->as_of, stocktake.challenge.until);
  EXPECT_EQ(compare_files(options, testing::noon)->as_of, testing::noon);
  options.as_of = testing::noon + minutes(1);
  EXPECT_EQ(compare()->as_of, *options.as_of);
}

TEST_F(CompareFiles, RecordKeepsItsTimeButNotItsRootCertificate) {
  options.record = path("site.record");
  ASSERT_TRUE(compare_files(options, testing::noon));
  options.files = {std::exchange(options.record, "")};
  const StocktakeResult again = compare().value();
  EXPECT_EQ(again.as_of, testing::noon);
  EXPECT_EQ(testing::find(again, "A1").standing, GpuStatus::present);
  options.simulation_root.clear();
  EXPECT_EQ(compare().error().error.code, errc::stocktake_rehearsal);
}

TEST_F(CompareFiles, AcceptsARecordAsThePreviousResult) {
  answer_as("node1", {"A1", "B1", "B2"});
  options.record = path("site.record");
  ASSERT_TRUE(compare());
  options.before = std::exchange(options.record, "");
  answer_as("node2", {"A1", "A2", "C1"});
  EXPECT_EQ(testing::find(compare().value(), "A1").standing, GpuStatus::moved);
}

TEST_F(CompareFiles, RefusesALaterResultAsThePreviousOne) {
  options.before = path("other.json");
  for (const Millis shift : {Millis{-hours(1).value}, minutes(1), hours(1)}) {
    testing::Stocktake other({"A1"});
    other.challenge.from = other.challenge.from + shift;
    other.challenge.until = other.challenge.until + shift;
    ASSERT_TRUE(write_text(options.before, to_json(other.judge())));
    const auto result = compare();
    EXPECT_EQ(result ? Errc{} : result.error().error.code,
              shift == hours(1) ? errc::stocktake_before_later : Errc{});
  }
}

TEST_F(CompareFiles, SaysIfThePreviousResultDidNotBeginEarlier) {
  options.before = path("other.json");
  for (const int shift : {-1, 0, 1}) {
    testing::Stocktake other({"A1"});
    other.challenge.from = other.challenge.from + minutes(shift);
    ASSERT_TRUE(write_text(options.before, to_json(other.judge())));
    EXPECT_EQ(summary().contains("moves may be missing or reversed"), shift >= 0) << shift;
  }
}

TEST_F(CompareFiles, NamesTheChallengeThatIsNotTrusted) {
  testing::Stocktake other({"B1"}, "autumn");
  other.challenge.expected = hash_serials(other.list);
  ASSERT_TRUE(write_file(path("other.challenge"), print_challenge(other.challenge)));
  ASSERT_TRUE(write_file(path("other.list"), print_expected(other.list)));
  options.files.push_back(path("other.challenge"));
  EXPECT_FALSE(summary().contains("--trust"));
  options.trust = {to_hex(stocktake.digest())};
  EXPECT_THAT(summary(), ::testing::HasSubstr("The date is only reported. You did not name the "
                                              "challenge " +
                                              to_hex(other.digest()).substr(0, 8)));
  options.trust.push_back(to_hex(other.digest()));
  EXPECT_THAT(summary(), ::testing::HasSubstr("The date of the answers is proved"));
}

TEST_F(CompareFiles, NamesTheTrustedValuesThatMatchNothing) {
  ASSERT_TRUE(write_text(path("other.pub"), crypto::print_public_keys({"other", {}, {}})));
  options.trust = {to_hex(Digest{}), to_hex(stocktake.digest()), path("other.pub")};
  EXPECT_THAT(compare().value().unused_trust,
              ::testing::ElementsAre(to_hex(Digest{}), path("other.pub")));
  EXPECT_THAT(summary(), ::testing::HasSubstr("other.pub is neither a challenge nor a beacon"));
}

TEST_F(CompareFiles, KeepsPrivateKeysOutOfTheRecord) {
  options.record = path("site.record");
  options.tpm_authorities = path("makers.pem");
  const std::string certificate(testing::maker().root());
  ASSERT_TRUE(write_text(options.tpm_authorities, certificate + "-----BEGIN PRIVATE KEY-----\n"));
  EXPECT_THAT(compare().error().detail, ::testing::HasSubstr("contains a private key"));
  EXPECT_FALSE(read_file(options.record));
  ASSERT_TRUE(write_text(options.tpm_authorities, certificate));
  EXPECT_TRUE(compare());
}

TEST_F(CompareFiles, RefusesAStocktakeWhoseChallengeIsNotAmongTheTrustedOnes) {
  options.trust = {to_hex(Digest{})};
  const auto result = compare();
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().error.code, errc::stocktake_trust_other);
  options.trust.push_back(to_hex(digest_of_challenge(print_challenge(stocktake.challenge))));
  EXPECT_TRUE(compare());
}

TEST_F(CompareFiles, SelectsTheListThatMatchesTheChallenge) {
  ASSERT_TRUE(write_file(path("other.list"), print_expected(testing::Stocktake({"Z9"}).list)));
  options.lists = {path("other.list")};
  EXPECT_EQ(compare().error().error.code, errc::stocktake_other_list);
  options.lists.push_back(path("site.list"));
  EXPECT_EQ(compare()->expected, 2U);
}

TEST_F(CompareFiles, ExplainsWhichFilesAreWrong) {
  const auto error_for = [&](std::vector<std::string> files) {
    options.files = std::move(files);
    const auto result = compare();
    return result ? "" : result.error().detail;
  };
  EXPECT_THAT(error_for({path("site.challenge")}), ::testing::StartsWith("No answer"));
  EXPECT_THAT(error_for({path("answers")}), ::testing::StartsWith("No challenge"));
  EXPECT_THAT(error_for({path("site.list")}), ::testing::HasSubstr("--list"));
}

}  // namespace
}  // namespace daymark::stocktake
