#include "daymark/gate/approved_code.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/ports.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate_testing.h"
#include "daymark/gate/library_list.h"
#include "daymark/gate/program.h"

namespace daymark::gate {
namespace {

Digest digest_for(std::string_view text) {
  return crypto::sha256(bytes_of(text));
}

/// Provides lists in a temporary directory.
class ApprovedCodeTest : public ::testing::Test {
 protected:
  std::string put(const std::string& name, const std::vector<order::Program>& programs) {
    const std::vector<Byte> list = testing::encoded_list(programs);
    EXPECT_TRUE(write_file(workshop.path(name), list));
    root = ApprovedPrograms::parse(list)->root();
    return workshop.path(name);
  }

  /// Writes a list that approves "trainer" and the library "libc".
  std::string put_with_library() {
    const std::string libraries = write_library_list({{"/lib/libc", digest_for("libc")}});
    const std::string file = put(
        "programs", {{"trainer", digest_for("trainer")}, {libraries_name, digest_for(libraries)}});
    EXPECT_TRUE(write_text(library_list_beside(file), libraries));
    return file;
  }

  testing::Workshop workshop;
  Digest root{};
};

TEST_F(ApprovedCodeTest, ProgramsAndTheLibrariesBeside) {
  const std::vector files{put_with_library()};
  const auto code = ApprovedCode::read(files, nullptr);
  ASSERT_TRUE(code);
  EXPECT_TRUE(code->approves(digest_for("trainer")));
  EXPECT_TRUE(code->approves(digest_for("libc")));
  EXPECT_FALSE(code->approves(digest_for("other")));
  EXPECT_FALSE(ApprovedCode().approves(digest_for("trainer")));
}

TEST_F(ApprovedCodeTest, LibrariesThatTheListDoesNotNameAreRefused) {
  const std::vector files{put_with_library()};
  const std::string beside = library_list_beside(files.front());
  ASSERT_TRUE(write_text(beside, write_library_list({{"/lib/mine", digest_for("mine")}})));
  const auto code = ApprovedCode::read(files, nullptr);
  ASSERT_FALSE(code);
  EXPECT_EQ(code.error().error.code, errc::gate_libraries_other);
  EXPECT_EQ(code.error().subject, beside);
  std::filesystem::remove(beside);
  EXPECT_EQ(ApprovedCode::read(files, nullptr).error().error.code, errc::file_not_opened);
}

/// A user can supply any list, so it counts only if the governor requires no particular one.
TEST_F(ApprovedCodeTest, OnlyListsThatTheChipAsksForCount) {
  const std::vector files{put("own", {{"mine", digest_for("mine")}}), put_with_library()};
  governor::Status status;
  EXPECT_TRUE(ApprovedCode::read(files, &status)->approves(digest_for("mine")));
  status.policy_root = root;
  const auto code = ApprovedCode::read(files, &status);
  ASSERT_TRUE(code);
  EXPECT_FALSE(code->approves(digest_for("mine")));
  EXPECT_TRUE(code->approves(digest_for("libc")));
}

TEST(LibraryLists, AreWrittenAsSha256sumPrintsThem) {
  const Digest digest = digest_for("");
  const std::string hex = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
  EXPECT_EQ(write_library_list({{"b", digest}, {"a\nb\\", digest}, {"b", digest}}),
            "\\" + hex + "  a\\nb\\\\\n" + hex + "  b\n");
  EXPECT_EQ(parse_library_list(hex + "  b\n" + hex + " *c")->size(), 1U);
  EXPECT_TRUE(parse_library_list("")->empty());
  for (const std::string& line : {hex, hex + " b", hex + "b  c", std::string("# note")}) {
    const auto refused = parse_library_list(hex + "  b\n" + line + "\n");
    ASSERT_FALSE(refused) << line;
    EXPECT_EQ(refused.error(), (Error{errc::gate_libraries_malformed, no_field, 1}));
  }
}

RC_GTEST_PROP(LibraryLists, AreReadBack, ()) {
  const auto paths = *rc::gen::arbitrary<std::vector<std::string>>();
  std::vector<Library> libraries;
  std::set<Digest> digests;
  for (const std::string& path : paths) {
    if (path.empty() || path.find('\0') != std::string::npos) continue;
    libraries.push_back({path, digest_for(path)});
    digests.insert(digest_for(path));
  }
  const auto back = parse_library_list(write_library_list(libraries));
  RC_ASSERT(back.has_value());
  RC_ASSERT(*back == digests);
}

}  // namespace
}  // namespace daymark::gate
