#include <set>

#include <gtest/gtest.h>

#include "daymark/authority/client/sync_client.h"
#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/services_testing.h"
#include "daymark/authority/sync/return_surge.h"
#include "daymark/authority/sync/statements_testing.h"

namespace daymark::authority::sync {
namespace {

class MailboxTest : public ::testing::Test {
 protected:
  /// Ends the round, answers every statement with `error`, and returns how many there were.
  std::size_t send(Errc error = {}) {
    mailbox.end_round(now);
    const Request request = mailbox.next_request();
    Response response;
    response.verdicts.assign(request.statements.size(), {error});
    (void)mailbox.receive(request, response, now);
    return request.statements.size();
  }

  std::size_t attest(const TestClaims& claims) {
    EXPECT_TRUE(mailbox.post_attestation(test_attestation(1, claims), now));
    return send();
  }

  UnixMillis now{1'000'000'000};
  Mailbox mailbox{minutes(1)};
};

TEST_F(MailboxTest, AnAttestationIsSentOnAChangeHourlyAndAfterAnOutage) {
  EXPECT_EQ(attest({1}), 1U);
  now = now + minutes(59);
  EXPECT_EQ(attest({2, 0, Digest{7}}), 0U);
  now = now + minutes(1);
  EXPECT_EQ(attest({3}), 1U);
  EXPECT_EQ(attest({4, 1}), 1U);
  const TestClaims suspended{5, 1, {}, governor::Standing::suspended};
  EXPECT_EQ(attest(suspended), 1U);
  EXPECT_EQ(attest(suspended), 0U);
  mailbox.start_over();
  EXPECT_EQ(attest(suspended), 1U);
}

TEST_F(MailboxTest, OnlyANewGpuAttestsBecauseOfItsUsage) {
  std::vector<std::uint64_t> sent;
  for (std::uint64_t records = 0; records < 70; ++records)
    if (attest({.usage_records = records}) > 0) sent.push_back(records);
  EXPECT_EQ(sent, (std::vector<std::uint64_t>{0, 1, 2, 4, 8, 16, 32}));
}

TEST_F(MailboxTest, AReceiptSucceedsOnlyOnceItIsStored) {
  const std::vector<Byte> receipt = test_receipt(1);
  EXPECT_EQ(mailbox.post_receipt(receipt).error().code, still_queued);
  EXPECT_EQ(send(errc::authority_chip_denied), 1U);
  EXPECT_EQ(mailbox.post_receipt(receipt).error().code, errc::authority_chip_denied);
  EXPECT_EQ(send(), 0U);
  now = now + minutes(1);
  EXPECT_EQ(send(), 1U);
  EXPECT_TRUE(mailbox.post_receipt(receipt));
}

TEST_F(MailboxTest, BeaconReceiptsAreRepeatedOnlyIfTheAuthorityHadNoTimeForThem) {
  EXPECT_TRUE(mailbox.post_ranging(test_chip(1), bytes_of("receipts")));
  EXPECT_EQ(send(errc::authority_rate), 1U);
  now = now + seconds(59);
  EXPECT_EQ(send(), 0U);
  now = now + seconds(1);
  EXPECT_EQ(send(errc::authority_chip_unknown), 1U);
  now = now + hours(1);
  EXPECT_EQ(send(), 0U);
}

TEST_F(MailboxTest, ABacklogIsSplitOverRequests) {
  for (std::uint64_t i = 0; i < statements_max + 3; ++i)
    (void)mailbox.post_receipt(test_receipt(1, i));
  EXPECT_EQ(send(), statements_max);
  EXPECT_TRUE(mailbox.has_changes());
  EXPECT_EQ(send(), 3U);
  EXPECT_FALSE(mailbox.has_changes());
}

TEST_F(MailboxTest, OrdersForAFormerCharterAreDropped) {
  (void)mailbox.orders_for(test_chip(1), Digest{1});
  const Request request = mailbox.next_request();
  (void)mailbox.orders_for(test_chip(1), Digest{2});
  Response response;
  response.orders.resize(1);
  response.order_news.push_back({test_chip(1), Tag{1}, {}, {0}});
  (void)mailbox.receive(request, response, now);
  EXPECT_TRUE(mailbox.orders_for(test_chip(1), Digest{2})->empty());
  EXPECT_EQ(mailbox.next_request().subscriptions.at(0).orders, Tag{});
}

TEST(SyncMessage, WhateverIsAcceptedIsPrintedTheSame) {
  const Request request{seconds(1), Tag{1}, {{test_chip(1)}}, {Digest{2}}, {{Kind::name, {}, {3}}}};
  const Response response{{{}},
                          {{{1}, "proof", {}, {}}},
                          {{{}, {}, {}, {0}}},
                          {{{}, 1, {}, LeafWithPath{0, {1}, {2}, {Digest{}}}}},
                          {{{}, {{1}, "p"}}},
                          {0x80}};
  const auto check = [](const std::vector<Byte>& valid, auto parse, auto print) {
    ASSERT_EQ(print(parse(valid).value()), valid);
    crypto::SeededRandom random(1);
    for (std::size_t i = 0; i < 20 * valid.size(); ++i) {
      std::vector<Byte> changed = valid;
      changed[i % valid.size()] = random.draw<1>()[0];
      const auto parsed = parse(changed);
      EXPECT_TRUE(!parsed || print(*parsed) == changed);
      EXPECT_FALSE(parse(ByteView(valid).first(i % valid.size())));
    }
  };
  check(print_request(request), parse_request, print_request);
  check(print_response(response), parse_response, print_response);
  Response dangling = response;
  dangling.leaf_news[0].leaf->order = 1;
  EXPECT_FALSE(parse_response(print_response(dangling)));
}

TEST(SyncRetries, PausesGrowAreSpreadAndHonourRetryAfter) {
  crypto::SeededRandom random(1);
  const UnixMillis now = from_rfc3339("2026-01-01T00:00:00Z").value();
  const auto expect_between = [&](unsigned failures, const char* header, Millis least,
                                  Millis most) {
    std::set<Millis> drawn;
    for (int i = 0; i < 200; ++i)
      drawn.insert(retry_pause(failures, seconds(20), header, now, random));
    EXPECT_TRUE(*drawn.begin() >= least && *drawn.rbegin() <= most) << failures << " " << header;
    EXPECT_GT(drawn.size(), 100U);
  };
  expect_between(1, "", Millis{250}, seconds(1));
  expect_between(3, "soon", seconds(1), seconds(4));
  expect_between(1000, "", seconds(5), seconds(20));
  expect_between(1, "120", seconds(120), seconds(121));
  expect_between(1, "Thu, 01 Jan 2026 00:02:00 GMT", seconds(120), seconds(121));
  expect_between(1, "999999", hours(1), hours(1) + seconds(1));
}

TEST(SyncRetries, NewStatementsDoNotShortenThePause) {
  std::atomic<int> requests = 0;
  const authority::testing::Serving busy([&](const net::HttpRequest& request) {
    ++requests;
    return retry_later(Failure(errc::authority_busy, request.path), hours(1));
  });
  const AuthorityClient direct(busy.url());
  SystemClock clock;
  crypto::SystemRandom random;
  Client client(direct, {}, clock, random);
  for (std::uint64_t i = 0; i < 150; ++i) {
    EXPECT_FALSE(client.post_receipt(test_receipt(1, i)));
    client.end_round(seconds(30));
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  EXPECT_EQ(requests, 1);
  EXPECT_EQ(authority::testing::verdict(client.state()), "authority_refused");
}

TEST(SyncRetries, OnlyABusyServerKeepsItsConnection) {
  std::mutex mutex;
  std::vector<std::string> peers;
  const authority::testing::Serving failing([&](const net::HttpRequest& request) {
    const std::scoped_lock lock(mutex);
    peers.push_back(request.peer);
    const Failure busy(errc::authority_busy, request.path);
    return peers.size() == 1 ? retry_later(busy, seconds(1)) : net::text_response(502, "down");
  });
  const AuthorityClient direct(failing.url());
  SystemClock clock;
  crypto::SystemRandom random;
  Client client(direct, {.wait = seconds(1)}, clock, random);
  ASSERT_TRUE(authority::testing::comes_true([&] {
    client.end_round({});
    const std::scoped_lock lock(mutex);
    return peers.size() >= 3;
  }));
  const std::scoped_lock lock(mutex);
  EXPECT_EQ(peers[0], peers[1]);
  EXPECT_NE(peers[1], peers[2]);
}

TEST(SyncFallback, AnAuthorityWithoutTheRouteGetsEachStatementOnItsOwn) {
  std::atomic<int> stored = 0;
  const authority::testing::Serving older([&](const net::HttpRequest& request) {
    if (request.path == "/sync")
      return error_response(Failure(errc::authority_not_found, "POST /sync"));
    ++stored;
    return net::json_response(200, "{}");
  });
  const AuthorityClient direct(older.url());
  SystemClock clock;
  crypto::SystemRandom random;
  Client client(direct, {}, clock, random);
  EXPECT_TRUE(client.post_ranging(test_chip(1), {{1}}));
  EXPECT_FALSE(client.post_receipt(test_receipt(1)));
  client.end_round(seconds(30));
  EXPECT_TRUE(client.post_receipt(test_receipt(1)));
  EXPECT_TRUE(authority::testing::comes_true([&] { return stored == 2; }));
}

TEST(ReturnSurge, NeedsManyHostsThatSendEverythingAtOnce) {
  Request renewing;
  renewing.statements = {{Kind::renewal, {}, {}}};
  Request returning;
  returning.statements = {
      {Kind::renewal, {}, {}}, {Kind::attestation, {}, {}}, {Kind::name, {}, {}}};
  ReturnSurge surge;
  TickMillis now{-1'000'000};  // A simulated clock that starts in the past has negative ticks.
  for (int i = 0; i < 500; ++i, now = now + Millis{100}) {
    EXPECT_FALSE(surge.note(returning, now));
    for (int j = 0; j < 10; ++j)
      EXPECT_FALSE(surge.note(renewing, now));
  }
  for (int i = 0; i < 100; ++i)
    surge.note(returning, now);
  EXPECT_TRUE(surge.note({}, now + seconds(29)));
  EXPECT_FALSE(surge.note({}, now + seconds(30)));
}

}  // namespace
}  // namespace daymark::authority::sync
