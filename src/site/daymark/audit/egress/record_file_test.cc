#include "daymark/audit/egress/record_file.h"

#include <cstdlib>
#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/egress/errors.h"

namespace daymark::egress {
namespace {

class RecordFileTest : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_NE(::mkdtemp(directory_.data()), nullptr); }

  void TearDown() override { std::filesystem::remove_all(directory_); }

  std::string directory_ = ::testing::TempDir() + "daymark-record-XXXXXX";
  crypto::SeededRandom random_{1};
};

TEST_F(RecordFileTest, OnlyAnUnfinishedRecordWithTheSameKeyAndCgroupIsResumed) {
  constexpr UnixMillis begin{1'796'083'200'000};
  const std::string path = directory_ + "/record";
  crypto::SecretSigner signer(crypto::generate_keys("a", random_).sign);
  const crypto::PublicKey key = signer.public_key();
  const Record fresh = new_record("/a", minutes(5));
  EXPECT_EQ(resume_record(path, fresh, key, begin).value().asked, minutes(5));

  Record saved = new_record("/a", hours(1));
  saved.periods = {{begin, begin, CountingMethod::programs, errc::egress_untold}};
  ASSERT_TRUE(write_file(path, sign_record(saved, signer).value()));
  EXPECT_EQ(resume_record(path, fresh, key, begin + minutes(59)).value().asked, hours(1));
  EXPECT_EQ(resume_record(path, fresh, key, begin + hours(1)).error().error.code,
            errc::egress_finished);
  EXPECT_EQ(resume_record(path, fresh, {}, begin).error().error.code, errc::egress_other_key);
  EXPECT_EQ(resume_record(path, new_record("", hours(1)), key, begin).error().error.code,
            errc::egress_other_scope);
}

TEST_F(RecordFileTest, KeyIsCreatedOnceNextToTheRecord) {
  EXPECT_EQ(record_directory(directory_ + "/record"), directory_);
  EXPECT_EQ(record_directory(directory_ + "/none/record").error().error.code,
            errc::file_not_written);

  const RecordKey key = ensure_record_key(directory_, random_).value();
  EXPECT_TRUE(key.is_new);
  EXPECT_TRUE(crypto::read_key_pair(key.file));
  EXPECT_FALSE(ensure_record_key(directory_, random_).value().is_new);
}

}  // namespace
}  // namespace daymark::egress
