#include "daymark/authority/health/peer_watch.h"

#include <atomic>

#include <gtest/gtest.h>

#include "daymark/authority/serving_testing.h"
#include "daymark/tlog/note_writer.h"
#include "daymark/tlog/tlog_testing.h"

namespace daymark::authority {
namespace {

struct RefusingWitness : ::testing::Test {
  Outcome<std::string> ask() {
    const std::string vkey =
        tlog::format_vkey(tlog::testing::signer_of("witness", 2), tlog::type_cosignature);
    return watch.request_cosignature(server.url(), {server.url(), vkey}, {checkpoint, {}, {}}, {});
  }

  std::string body = tlog::checkpoint_body("log", {{1}, {}});
  std::string checkpoint =
      tlog::make_note(body, tlog::sign_body(tlog::testing::signer_of("log", 1), body));
  std::atomic<unsigned> status = 404;
  std::atomic<unsigned> requests = 0;
  PeerWatch watch;
  testing::Serving server{[this](const net::HttpRequest&) {
    ++requests;
    net::HttpResponse out = net::text_response(status, "No.");
    if (status == 429) out.headers.push_back({"Retry-After", "600"});
    return out;
  }};
};

TEST_F(RefusingWitness, IsNotCountedAsReachableAndItsStatusIsKept) {
  watch.note(server.url(), true);
  EXPECT_TRUE(watch.reachable(server.url()));
  for (const unsigned code : {404U, 502U}) {
    status = code;
    EXPECT_FALSE(ask());
    EXPECT_TRUE(watch.refusal_of(server.url()).value().detail.contains(std::to_string(code)));
    EXPECT_FALSE(watch.reachable(server.url()));
  }
}

TEST_F(RefusingWitness, IsLeftAloneForAsLongAsItAsks) {
  status = 429;
  EXPECT_FALSE(ask());
  EXPECT_TRUE(ask().error().detail.contains("429"));
  EXPECT_EQ(requests, 1U);
}

}  // namespace
}  // namespace daymark::authority
