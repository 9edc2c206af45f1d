#include "daymark/sim/supernode/output_directory.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/sim/supernode/proof.h"
#include "daymark/tlog/log_testing.h"

namespace daymark::supernode {

namespace {

namespace fs = std::filesystem;

std::string_view fate_of_folder(const Outcome<void>& done) {
  return done ? "ok" : entry_of(done.error().error.code).name;
}

ScenarioResult proven_account() {
  ScenarioResult out;
  out.nodes = 2;
  out.proof = write_proof({});
  return out;
}

TEST(OutputDirectoryTest, ReplacesOnlyItsOwnFiles) {
  const tlog::testing::TemporaryFolder root;
  const std::string folder = root.path() + "/a/b";
  EXPECT_EQ(fate_of_folder(check_directory(folder)), "ok");
  EXPECT_FALSE(fs::exists(root.path() + "/a")) << "nothing is left of the trial";
  for (int run = 0; run < 2; ++run)
    EXPECT_EQ(fate_of_folder(write_result(proven_account(), folder)), "ok");
  EXPECT_EQ(fate_of_folder(check_directory(folder)), "ok");
  EXPECT_EQ(std::distance(fs::directory_iterator(folder), fs::directory_iterator()), 2);
  for (const std::string_view name : {page_name, proof_name}) {
    const std::string path = folder + "/" + std::string(name);
    const std::string kept = read_text(path).value();
    ASSERT_TRUE(write_text(path, "somebody's notes"));
    EXPECT_EQ(fate_of_folder(check_directory(folder)), "supernode_folder");
    EXPECT_EQ(fate_of_folder(write_result(proven_account(), folder)), "supernode_folder");
    EXPECT_EQ(read_text(path).value(), "somebody's notes");
    ASSERT_TRUE(write_text(path, kept));
  }
}

TEST(OutputDirectoryTest, AFailedScenarioRemovesTheOldProof) {
  const tlog::testing::TemporaryFolder root;
  ASSERT_TRUE(write_result(proven_account(), root.path()));
  ScenarioResult account = proven_account();
  account.proof.clear();
  ASSERT_TRUE(write_result(account, root.path()));
  EXPECT_FALSE(fs::exists(root.path() + "/" + std::string(proof_name)));
  EXPECT_TRUE(fs::exists(root.path() + "/" + std::string(page_name)));
}

TEST(OutputDirectoryTest, RejectsAFileAsTheDirectory) {
  const tlog::testing::TemporaryFolder root;
  ASSERT_TRUE(write_text(root.path() + "/file", "x"));
  EXPECT_EQ(fate_of_folder(check_directory(root.path() + "/file")), "file_not_written");
  EXPECT_EQ(fate_of_folder(check_directory(root.path() + "/file/below")), "file_not_written");
  EXPECT_EQ(read_text(root.path() + "/file").value(), "x");
}

}  // namespace

}  // namespace daymark::supernode
