#include "daymark/monitor/log_watcher.h"

#include <string>
#include <string_view>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/manual_clock.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/monitor/monitor_testing.h"
#include "daymark/net/http/http_testing.h"
#include "daymark/net/log_files.h"
#include "daymark/tlog/log_store.h"

namespace daymark::monitor {

namespace {

TEST(LogWatcher, FollowsALogOverHttpAndReportsAForkedHead) {
  const TemporaryDirectory root = TemporaryDirectory::make().value();
  const tlog::NoteSigner signer{"log.example", testing::World::chip(1).secret};
  const auto publish = [&](const std::string& name, std::string_view entry) {
    tlog::LogStore log = tlog::LogStore::create(root.path() + name, signer).value();
    EXPECT_TRUE(log.append(bytes_of(entry)));
    std::string head = log.sign_checkpoint().value();
    EXPECT_TRUE(log.publish(head));
    return head;
  };
  const std::string head = publish("/log", "first");
  const auto read = [&](const std::string& name) {
    return read_file(root.path() + "/log/" + name);
  };
  const net::RunningServer server(
      [&](const auto& request) { return net::log_response(request.path, read); });

  MonitorOptions main;
  main.policy = "log " + tlog::format_vkey(signer, tlog::type_ed25519) + "\nquorum none\n";
  const std::string other_head = root.path() + "/head";
  const WatcherOptions options{root.path() + "/state", "", {server.url()}, {other_head}, {}, {}};
  ManualClock clock;
  LogWatcher watcher = LogWatcher::open(options, main, clock).value();
  EXPECT_EQ(watcher.round().error().subject, other_head) << "the file does not exist yet";

  ASSERT_TRUE(write_text(other_head, head));
  ASSERT_TRUE(watcher.round());
  EXPECT_EQ(watcher.head().size.value, 1U);
  EXPECT_EQ(testing::names(watcher.take_alarms()), "");

  ASSERT_TRUE(write_text(other_head, publish("/fork", "other")));
  ASSERT_TRUE(watcher.round());
  EXPECT_EQ(testing::names(watcher.take_alarms()), "log_split");
}

}  // namespace

}  // namespace daymark::monitor
