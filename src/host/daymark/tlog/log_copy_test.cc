// Copies of a log that folds its journal all the while open whole.
#include "daymark/tlog/log_copy.h"

#include <atomic>
#include <filesystem>
#include <thread>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/tlog/log_testing.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/tiled_store.h"

namespace daymark::tlog {
namespace {

const NoteSigner signer{"log.example", {{7}}};

Outcome<TiledStore> open_store(const std::string& folder, TiledStore::Missing missing) {
  constexpr std::uint64_t fold_soon = 4096;
  return TiledStore::open(std::make_unique<FolderDisk>(folder), format_vkey(signer, type_ed25519),
                          missing, fold_soon);
}

/// One entry, its signed head, and what readers fetch.
void extend(TiledStore& log) {
  const std::string entry = "entry " + std::to_string(log.tree().size().value);
  const ByteView bytes = bytes_of(entry);
  ASSERT_TRUE(log.append({&bytes, 1}));
  const std::string body = checkpoint_body(signer.name, log.tree().head());
  const std::string head = make_note(body, sign_body(signer, body));
  ASSERT_TRUE(log.settle(head));
  ASSERT_TRUE(log.publish(head));
}

TEST(CopyLog, ACopyOpensWholeWhileTheLogFolds) {
  testing::TemporaryFolder folder;
  const std::string from = folder.path() + "/log";
  ASSERT_TRUE(make_folder(from));
  auto log = open_store(from, TiledStore::Missing::start_empty);
  ASSERT_TRUE(log);
  while (!std::filesystem::exists(from + "/head.signed"))
    extend(*log);
  std::atomic<std::uint64_t> durable{log->tree().size().value};
  const std::jthread writer([&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      extend(*log);
      durable = log->tree().size().value;
    }
  });
  for (int i = 0; i < 20; ++i) {
    const std::string to = folder.path() + "/copy-" + std::to_string(i);
    const std::uint64_t least = durable;
    ASSERT_TRUE(copy_log(from, to)) << i;
    const auto copy = open_store(to, TiledStore::Missing::refuse);
    ASSERT_TRUE(copy) << i;
    EXPECT_GE(copy->tree().size().value, least) << i;
  }
}

TEST(CopyLog, SaysWhereItCanNotWrite) {
  testing::TemporaryFolder folder;
  ASSERT_TRUE(write_text(folder.path() + "/file", "x"));
  EXPECT_FALSE(copy_log(folder.path(), folder.path() + "/file/copy"));
}

}  // namespace
}  // namespace daymark::tlog
