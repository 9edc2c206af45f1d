#include "daymark/order/charter/charter_file.h"

#include <string>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/crypto/random.h"

namespace daymark::order {

namespace {

TEST(CharterFile, SavingKeepsEveryEarlierCharter) {
  const TemporaryDirectory directory = TemporaryDirectory::make().value();
  const std::string file = directory.path() + "/fleet.charter";
  EXPECT_EQ(save_charter(file, bytes_of("a")).value(), "");
  EXPECT_EQ(save_charter(file, bytes_of("b")).value(), file + ".1");
  EXPECT_EQ(save_charter(file, bytes_of("c")).value(), file + ".2");
  EXPECT_EQ(
      read_text(file + ".1").value() + read_text(file + ".2").value() + read_text(file).value(),
      "abc");
}

TEST(CharterFile, AnErrorNamesTheFileAndTheField) {
  const TemporaryDirectory directory = TemporaryDirectory::make().value();
  const std::string file = directory.path() + "/fleet.json";
  ASSERT_TRUE(write_text(file, R"({"colour": "red"})"));
  crypto::SeededRandom random(1);
  const Failure failure = compile_charter_file(file, random).error();
  EXPECT_EQ(failure.subject, file);
  EXPECT_TRUE(failure.detail.contains("colour")) << failure.detail;
}

}  // namespace

}  // namespace daymark::order
