#include "daymark/node/gate_report.h"

#include <atomic>
#include <filesystem>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/authority/serving_testing.h"
#include "daymark/base/file.h"
#include "daymark/base/mutex.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/node/installation/context.h"

namespace daymark::node {

namespace {

struct GateReports : ::testing::Test {
  GateReports() {
    EXPECT_TRUE(make_folder(directory.client()) && make_folder(directory.gate()));
    set_gpu('a');
  }

  void set_gpu(char digit) const {
    installation::Context context;
    context.chips.push_back({"gpu0", std::string(32, digit), "socket"});
    EXPECT_TRUE(write_text(directory.context(), print_context(context)));
  }

  /// The file's time is set because the kernel's clock does not follow `script/test --ahead`.
  void set_age(std::chrono::minutes age) const {
    std::filesystem::last_write_time(state_file, std::chrono::file_clock::now() - age);
  }

  /// The status that the authority receives after `wait`, if any.
  std::string report(Millis wait = {}) {
    now = now + wait;
    (void)reporter.report(authority::AuthorityClient(server.url()), now);
    const MutexLock lock(mutex);
    return std::exchange(received, "");
  }

  TemporaryDirectory root = TemporaryDirectory::make().value();
  installation::Directory directory{root.path()};
  std::string state_file = directory.gate() + "/state.json";
  GateReporter reporter{directory};
  TickMillis now;
  std::atomic<bool> refuses = false;
  Mutex mutex;
  std::string received;
  authority::testing::Serving server{[this](const net::HttpRequest& request) {
    const MutexLock lock(mutex);
    received += nlohmann::json::parse(request.body).value("gate", "?");
    return net::json_response(refuses ? 403 : 200, R"({"stored": 1, "unknown": []})");
  }};
};

TEST_F(GateReports, ReportsEachChangeOnce) {
  EXPECT_EQ(report(), "none");
  EXPECT_EQ(report(days(1)), "");
  ASSERT_TRUE(write_text(state_file, R"({"open": true, "jobs": []})"));
  EXPECT_EQ(report(), "open");
  ASSERT_TRUE(write_text(state_file, R"({"open": false, "jobs": []})"));
  set_age(std::chrono::minutes(0));
  EXPECT_EQ(report(), "closed");
  set_gpu('b');
  EXPECT_EQ(report(), "closed");
  set_age(std::chrono::minutes(2));
  EXPECT_EQ(report(), "stale");
  std::filesystem::remove(state_file);
  EXPECT_EQ(report(), "none");
}

TEST_F(GateReports, RepeatsARefusedReportAfterGrowingPauses) {
  refuses = true;
  EXPECT_EQ(report(), "none");
  EXPECT_EQ(report(), "");
  EXPECT_EQ(report(seconds(1)), "none");
  EXPECT_EQ(report(seconds(1)), "");
  refuses = false;
  EXPECT_EQ(report(seconds(1)), "none");
  EXPECT_EQ(report(days(1)), "");
}

}  // namespace

}  // namespace daymark::node
