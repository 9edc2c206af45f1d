#include "daymark/node/opening_report.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/authority/serving_testing.h"
#include "daymark/base/file.h"
#include "daymark/base/mutex.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/node/installation/context.h"

namespace daymark::node {

namespace {

/// The mock authority refuses an opening whose reason is "refused".
struct OpeningReports : ::testing::Test {
  OpeningReports() {
    installation::Context context;
    context.chips.push_back({"gpu0", std::string(32, 'a'), "socket"});
    EXPECT_TRUE(make_folder(directory.client()));
    EXPECT_TRUE(write_text(directory.context(), print_context(context)));
  }

  void open(const std::string& reason) {
    now = now + minutes(1);
    authority::GateOpenings openings = read_gate_openings(directory);
    add_gate_opening(openings, {now, now + hours(1), "root", reason});
    EXPECT_TRUE(write_text(directory.gate_opening(), print_gate_openings(openings)));
  }

  /// The reasons that the authority receives.
  std::string report() {
    (void)reporter.report(authority::AuthorityClient(server.url()));
    const MutexLock lock(mutex);
    return std::exchange(received, "");
  }

  TemporaryDirectory root = TemporaryDirectory::make().value();
  installation::Directory directory{root.path()};
  OpeningReporter reporter{directory};
  UnixMillis now{1'800'000'000'000};
  Mutex mutex;
  std::string received;
  authority::testing::Serving server{[this](const net::HttpRequest& request) {
    const std::string reason = nlohmann::json::parse(request.body)["gate_opening"]["reason"];
    if (reason == "refused") return net::json_response(400, "{}");
    const MutexLock lock(mutex);
    received += reason;
    return net::json_response(200, R"({"stored": 1, "unknown": []})");
  }};
};

TEST_F(OpeningReports, ReportsEveryOpeningOnceAndInOrder) {
  for (const char* const reason : {"a", "refused", "b"})
    open(reason);
  EXPECT_EQ(read_gate_opening(directory).value().reason, "b");
  EXPECT_EQ(report(), "ab");
  EXPECT_EQ(report(), "");
  open("c");
  EXPECT_EQ(report(), "c");
}

}  // namespace

}  // namespace daymark::node
