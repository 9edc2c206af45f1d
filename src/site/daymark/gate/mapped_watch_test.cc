// These tests compare the code of real processes with approved lists.
#include "daymark/gate/mapped_watch.h"

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/gate/child.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate_testing.h"
#include "daymark/gate/library_list.h"
#include "daymark/gate/linked_libraries.h"

namespace daymark::gate {
namespace {

namespace fs = std::filesystem;

class MappedWatchTest : public ::testing::Test {
 protected:
  MappedWatchTest() {
    // Jobs would inherit a preloaded library, such as one that fakes the time, and no list approves
    // it.
    ::unsetenv("LD_PRELOAD");  // NOLINT(concurrency-mt-unsafe): before there is a thread
    fs::copy_file(fs::canonical("/bin/sleep"), workshop.path("stranger"));
    rules.lists = {workshop.path("programs")};
    rules.every = Millis{20};
    approve({workshop.trainer()});
  }

  /// Approves the programs and their linked libraries.
  void approve(const std::vector<std::string>& programs) const {
    std::vector<order::Program> entries;
    std::vector<Library> libraries;
    for (const std::string& program : programs) {
      entries.push_back({"program", testing::digest_of_file(program)});
      const auto linked = linked_libraries(program);
      ASSERT_TRUE(linked);
      for (const std::string& path : *linked)
        libraries.push_back({path, testing::digest_of_file(path)});
    }
    const std::string text = write_library_list(libraries);
    entries.push_back({libraries_name, crypto::sha256(bytes_of(text))});
    ASSERT_TRUE(write_text(library_list_beside(rules.lists.front()), text));
    ASSERT_TRUE(write_file(rules.lists.front(), testing::encoded_list(entries)));
  }

  void start(const std::string& script) {
    auto made = MappedWatch::make(rules, {nullptr, [this](const CodeNote& note) { take(note); }});
    ASSERT_TRUE(made) << describe(made.error());
    watch = *std::move(made);
    const auto program = open_program(workshop.trainer());
    child.emplace(*Child::start(*program, workshop.command(script)));
    watch->begin(child->group());
  }

  void take(const CodeNote& note) { notes.push_back(note); }

  /// Polls the watch for up to ten seconds until it reports `wanted`.
  [[nodiscard]] std::string look_until(std::string_view wanted) const {
    std::string said;
    for (int i = 0; i < 1000 && said != wanted; ++i) {
      const auto seen = watch->look();
      said = seen ? "ok" : entry_of(seen.error().error.code).name;
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return said;
  }

  [[nodiscard]] bool comes_to_be_noted(const std::string& path) const {
    const auto is_it = [&](const CodeNote& note) { return note.code.path == path; };
    for (int i = 0; i < 1000 && std::ranges::none_of(notes, is_it); ++i) {
      (void)watch->look();
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return std::ranges::any_of(notes, is_it);
  }

  testing::Workshop workshop;
  MappedRules rules;
  std::optional<Child> child;
  std::unique_ptr<MappedWatch> watch;
  std::vector<CodeNote> notes;
};

/// A child of the job, in its own process group, maps unapproved code.
constexpr const char* starts_stranger = "setsid $D/stranger 5 >/dev/null 2>&1 & wait";

TEST_F(MappedWatchTest, WhatNoListApprovesIsNotedOnce) {
  start(starts_stranger);
  const std::string stranger = workshop.path("stranger");
  ASSERT_TRUE(comes_to_be_noted(stranger));
  for (int i = 0; i < 10; ++i) {
    EXPECT_TRUE(watch->look()) << "it only notes";
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  std::size_t times = 0;
  for (const CodeNote& note : notes) {
    EXPECT_NE(note.code.path, workshop.trainer()) << "approved";
    if (note.code.path != stranger) continue;
    ++times;
    EXPECT_EQ(note.reason, errc::gate_code_unlisted);
    EXPECT_EQ(note.code.digest, testing::digest_of_file(stranger));
  }
  EXPECT_EQ(times, 1U);
}

TEST_F(MappedWatchTest, ARefusalHoldsUntilAListApprovesIt) {
  rules.refuses = true;
  start("$D/stranger 60 & wait");
  EXPECT_EQ(look_until("gate_code_unlisted"), "gate_code_unlisted");
  const auto seen = watch->look();
  ASSERT_FALSE(seen);
  EXPECT_EQ(seen.error().subject, workshop.path("stranger"));
  approve({workshop.trainer(), workshop.path("stranger")});
  EXPECT_EQ(look_until("ok"), "ok");
}

TEST_F(MappedWatchTest, AFileWhoseNameWentIsTheSame) {
  rules.refuses = true;
  approve({workshop.trainer(), workshop.path("stranger")});
  start("$D/stranger 60 & wait");
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  EXPECT_EQ(look_until("ok"), "ok");
  // The file is replaced, as in an upgrade, but the running code is still the approved one.
  fs::rename(workshop.path("stranger"), workshop.path("old"));
  workshop.write("stranger", "new");
  fs::remove(workshop.path("old"));
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  EXPECT_EQ(look_until("ok"), "ok");
}

TEST_F(MappedWatchTest, ALibraryThatIsWrittenToIsAnother) {
  rules.refuses = true;
  std::string linked;
  for (const std::string& path : linked_libraries(workshop.trainer()).value_or(std::vector{linked}))
    linked = path.find("libc.") == std::string::npos ? linked : path;
  ASSERT_FALSE(linked.empty());
  const std::string copy = workshop.path("copy.so");
  fs::copy_file(fs::canonical(linked), copy);
  approve({workshop.trainer(), workshop.path("stranger")});
  start("LD_PRELOAD=$D/copy.so $D/stranger 60 & wait");
  EXPECT_EQ(look_until("ok"), "ok") << "it holds what an approved one holds";
  std::this_thread::sleep_for(std::chrono::milliseconds(100));
  EXPECT_EQ(look_until("ok"), "ok");
  std::ofstream(copy, std::ios::app) << "more";
  EXPECT_EQ(look_until("gate_code_unlisted"), "gate_code_unlisted");
  const auto seen = watch->look();
  EXPECT_EQ(seen ? "" : seen.error().subject, copy);
}

TEST_F(MappedWatchTest, DigestsAreKeptForTheNextJob) {
  rules.cache = workshop.path("digests");
  start("$D/stranger 60 & wait");
  ASSERT_TRUE(comes_to_be_noted(workshop.path("stranger")));
  watch.reset();
  const auto kept = read_secret(rules.cache, 1UL << 20);
  ASSERT_TRUE(kept) << "it is secret";
  // The cache is trusted as long as no other user can access it.
  std::string text(text_of(*kept));
  const std::string hex = to_hex(testing::digest_of_file(workshop.path("stranger")));
  ASSERT_NE(text.find(hex), std::string::npos);
  text.replace(text.find(hex), hex.size(), hex.size(), 'a');
  const auto noted_digest = [&](FileMode mode) {
    EXPECT_TRUE(write_text(rules.cache, text, mode));
    notes.clear();
    start("$D/stranger 60 & wait");
    EXPECT_TRUE(comes_to_be_noted(workshop.path("stranger")));
    watch.reset();
    for (const CodeNote& note : notes) {
      if (note.code.path == workshop.path("stranger")) return to_hex(note.code.digest);
    }
    return std::string();
  };
  EXPECT_EQ(noted_digest(FileMode::secret), std::string(hex.size(), 'a'));
  EXPECT_EQ(noted_digest(FileMode::shared), hex);
}

}  // namespace
}  // namespace daymark::gate
