#include "daymark/audit/inspection/answer_setup.h"

#include <gtest/gtest.h>

#include "daymark/audit/inspection/errors.h"
#include "daymark/audit/inspection/inspection_testing.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::inspection {
namespace {

std::vector<Byte> answer_for_gpu(const std::string& uuid, const Digest& challenge) {
  crypto::SystemRandom random;
  const auto vendors = testing::vendors_of({{testing::identity_of(uuid), false}});
  const AnswerRequest request{testing::challenge(), challenge, "node7", "Hall A"};
  return answer_stocktake(request, {vendors, open_tpm_signer("none").value(), random, {}})->file;
}

TEST(AnswerSetup, OverridesTakePrecedenceOverTheFirmware) {
  const tlog::testing::TemporaryFolder directory;
  const std::string file = directory.path() + "/a.challenge";
  const std::vector<Byte> content = stocktake::print_challenge(testing::challenge());
  ASSERT_TRUE(write_file(file, content));
  ASSERT_TRUE(write_text(directory.path() + "/product_serial", "FW1\n"));
  const AnswerRequest request = read_request(file, {"n 7", "hall b", ""}, directory.path()).value();
  EXPECT_EQ(request.digest, stocktake::digest_of_challenge(content));
  EXPECT_EQ(request.host, "n-7");
  EXPECT_EQ(request.hall, "Hall B");
  EXPECT_EQ(request.chassis, std::vector<std::string>{"FW1"});
  EXPECT_EQ(read_request(file, {"", "", "S2"}, directory.path())->chassis.at(0), "S2");
  EXPECT_EQ(read_request(file, {"", "", "\n"}, directory.path()).error().subject, "--chassis");
}

TEST(AnswerSetup, OnlyANamedTpmIsRequired) {
  const tlog::testing::TemporaryFolder directory;
  EXPECT_FALSE(open_tpm_signer("device:" + directory.path() + "/absent"));
  EXPECT_EQ(open_tpm_signer("none").value()({}).error().error.code, errc::inspection_unasked);
}

TEST(AnswerSetup, OutputMayBeAFileADirectoryOrAPattern) {
  const tlog::testing::TemporaryFolder directory;
  EXPECT_EQ(answer_path("x/a.challenge", "", "n7"), "x/a.n7.answer");
  EXPECT_EQ(answer_path("-", "", "n7"), "n7.answer");
  EXPECT_EQ(answer_path("x/a.challenge", "%N/%N.bin", "n7"), "n7/n7.bin");
  EXPECT_EQ(answer_path("x/a.challenge", directory.path(), "n7"),
            directory.path() + "/a.n7.answer");
}

TEST(AnswerSetup, DetectsAnAnswerFromAHostWithTheSameName) {
  const tlog::testing::TemporaryFolder directory;
  const std::string file = directory.path() + "/a.answer";
  const Digest challenge{1};
  const std::vector<Byte> own = answer_for_gpu("a", challenge);
  EXPECT_FALSE(is_another_hosts_answer(file, own, challenge));
  ASSERT_TRUE(write_file(file, answer_for_gpu("a", challenge)));
  EXPECT_FALSE(is_another_hosts_answer(file, own, challenge));
  ASSERT_TRUE(write_file(file, answer_for_gpu("b", Digest{2})));
  EXPECT_FALSE(is_another_hosts_answer(file, own, challenge));
  ASSERT_TRUE(write_file(file, answer_for_gpu("b", challenge)));
  EXPECT_TRUE(is_another_hosts_answer(file, own, challenge));
}

}  // namespace
}  // namespace daymark::inspection
