#include "daymark/watch/destinations.h"

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/net/http/http_testing.h"

namespace daymark::watch {
namespace {

struct Destinations : ::testing::Test {
  Destinations() {
    Outbox outbox = Outbox::open(directory.path() + "/outbox.json", {}).value();
    EXPECT_TRUE(outbox.add(
        {EventKind::restriction, "order", "Reason: \"$(echo no)\" `echo no`; exit 1", "Appeal."},
        {}));
    notification = outbox.current().front();
  }

  TemporaryDirectory directory = TemporaryDirectory::make().value();
  nlohmann::json notification;
};

TEST_F(Destinations, ACommandGetsTheTextAsData) {
  const std::string out = directory.path() + "/mail";
  ASSERT_TRUE(command_destination(R"((echo "$DAYMARK_EVENT_SUMMARY"; cat) >)" + out,
                                  directory.path())(notification));
  const std::string line = notification.value("summary", "") + "\n";
  EXPECT_EQ(read_text(out).value(), line + line + "  Appeal.\n");
}

TEST_F(Destinations, ACommandThatFailsOrHangsHasNotDelivered) {
  EXPECT_TRUE(command_destination("exit 75", directory.path())(notification)
                  .error()
                  .detail.contains("status 75"));
  EXPECT_TRUE(command_destination("exec sleep 600", directory.path(), Millis{50})(notification)
                  .error()
                  .detail.contains("did not exit"));
}

TEST_F(Destinations, AWebhooksErrorHidesItsUrl) {
  const net::RunningServer server([](const net::HttpRequest& request) {
    return net::text_response(request.path == "/good" ? 202 : 404, request.path);
  });
  EXPECT_TRUE(webhook_destination(server.url("/good"), {}, "fleet")(notification));
  const Deliver wrong = webhook_destination(server.url("/secret"), {}, "fleet");
  EXPECT_FALSE(describe(wrong(notification).error()).contains("secret"));
}

}  // namespace
}  // namespace daymark::watch
