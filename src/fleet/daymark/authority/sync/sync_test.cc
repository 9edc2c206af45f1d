// Hosts and an authority over loopback, on both stores.
#include <future>

#include <sys/wait.h>

#include "daymark/authority/chip_testing.h"
#include "daymark/authority/client/sync_client.h"
#include "daymark/authority/gpus/ranging_receipts.h"
#include "daymark/authority/licences/batch_pruning.h"
#include "daymark/authority/postgres/session_testing.h"
#include "daymark/authority/protocol/host_claim.h"
#include "daymark/authority/services_testing.h"
#include "daymark/authority/sync/server.h"
#include "daymark/authority/sync/statements_testing.h"
#include "daymark/base/file.h"
#include "daymark/cbor/items.h"
#include "daymark/order/appeal.h"

namespace daymark::authority::sync {
namespace {

using authority::testing::comes_true;
using authority::testing::ranging_receipt;
using authority::testing::Served;
using authority::testing::Serving;
using authority::testing::signed_request;
using authority::testing::verdict;

/// The server's threads must not read the world's time while the test changes it.
class SharedClock final : public Clock {
 public:
  UnixMillis now() override { return {time}; }

  TickMillis tick() override { return {time}; }

  std::atomic<std::int64_t> time = 0;
};

/// Serves /sync for an authority, and counts the requests.
struct SyncFront {
  explicit SyncFront(Authority& authority)
      : server(authority),
        http(std::bind_front(&Authority::handle, &authority),
             {[](const net::HttpRequest& request) { return request.path == "/sync"; },
              [this](net::HttpRequest request, net::HttpReply reply, std::stop_token hurry) {
                server.start(std::move(request), std::move(reply), std::move(hurry));
                ++requests;
              }}) {}

  std::atomic<std::size_t> requests = 0;
  Server server;
  Serving http;
};

/// With PostgreSQL, the hosts talk to another replica than the one that takes the orders.
class SyncTest : public authority::testing::ServicesTest,
                 public ::testing::WithParamInterface<std::string> {
 protected:
  void SetUp() override {
    clock = &shared_clock;
    pass({});
    if (GetParam() == "postgres") database = authority::testing::fresh_database().secret_text();
    leader = open();
    if (!database.empty()) follower = open();
    front.emplace((follower ? follower : leader)->authority());
    grant(*leader);
    for (std::uint64_t chip = 1; chip <= 3; ++chip) {
      enrol(*leader, chip);
      pass({});
    }
    ASSERT_TRUE(leader->service->grants().add(host_grant));
    for (const std::uint64_t chip : {1U, 2U})
      ASSERT_TRUE(leader->authority().admissions().set_host(test_chip(chip), host_grant.id()));
  }

  std::unique_ptr<Served> open() {
    return serve(database.empty() ? directory.path() + "/a" : "", database).value();
  }

  void pass(Millis span) {
    office.world.now = office.world.now + span;
    shared_clock.time = office.world.now.value;
  }

  net::HttpResponse post_sync(ByteView body) {
    return net::http_post(front->http.url() + "/sync", {text_of(body)}, {host}, {}).value();
  }

  Response exchange(const Request& request) {
    return parse_response(bytes_of(post_sync(print_request(request)).body)).value();
  }

  std::vector<std::string_view> errors_of(std::vector<Statement> statements) {
    std::vector<std::string_view> out;
    for (const Verdict& one : exchange({.statements = std::move(statements)}).verdicts)
      out.push_back(one.error == Errc{} ? "ok" : entry_of(one.error).name);
    return out;
  }

  /// A request for both of the host's GPUs that has nothing to fetch.
  Request up_to_date() {
    const Digest held = office.world.charter().hash;
    Request out{.subscriptions = {{test_chip(1), held}, {test_chip(2), held}}};
    const Response first = exchange(out);
    out.helpers = tag_of(first.helpers);
    for (std::size_t i = 0; i < 2; ++i)
      out.subscriptions[i].orders = first.order_news.at(i).tag;
    return out;
  }

  /// The client gives up long before the server would answer without news.
  std::future<net::HttpResponse> wait_with(Request request) {
    request.wait = wait_max;
    const std::size_t before = front->requests;
    auto out = std::async(std::launch::async,
                          [this, request] { return post_sync(print_request(request)); });
    EXPECT_TRUE(comes_true([&] { return front->requests > before; }));
    (void)post_sync(print_request({}));  // Requests are processed in order.
    return out;
  }

  static Response response_of(std::future<net::HttpResponse> waiting) {
    return parse_response(bytes_of(waiting.get().body)).value();
  }

  static Statement renewal(std::uint64_t chip, std::uint64_t counter = 1) {
    return {Kind::renewal, test_chip(chip), signed_request({chip, counter})};
  }

  static Statement attestation(std::uint64_t chip, const TestClaims& claims = {}) {
    return {Kind::attestation, test_chip(chip), test_attestation(chip, claims)};
  }

  /// Returns the last counter that was acknowledged before the server died.
  std::uint64_t write_until_refused(const std::string& url, std::uint64_t chip,
                                    std::atomic<int>& acknowledged) {
    net::HttpConnection connection({agent});
    for (std::uint64_t counter = 1;; ++counter, ++acknowledged) {
      const Request request{.statements = {renewal(chip, counter), attestation(chip, {counter})}};
      const auto response = connection.send({"POST", url, {text_of(print_request(request))}});
      if (!response) return counter - 1;
      EXPECT_EQ(response->status, 200U);
    }
  }

  using Names = std::vector<std::string_view>;
  SharedClock shared_clock;
  authority::testing::QuickFolder directory;
  std::string database;
  std::string host = make_credential(random);
  Grant host_grant{GrantScope::of_host(Purpose::host), credential_hash(host).value(), {}};
  std::unique_ptr<Served> leader;
  std::unique_ptr<Served> follower;
  std::optional<SyncFront> front;
};

INSTANTIATE_TEST_SUITE_P(Stores, SyncTest, ::testing::Values("sqlite", "postgres"),
                         [](const auto& store) { return store.param; });

TEST_P(SyncTest, EachBadStatementFailsAlone) {
  Statement forged = attestation(2);
  forged.body.back() ^= 1U;
  const auto ranged = ranging_receipt(office.world, order::testing::World::chip(1).key);
  EXPECT_EQ(errors_of({renewal(1, 2),
                       renewal(1, 1),
                       renewal(3),
                       {Kind::renewal, test_chip(1), signed_request({3, 1})},
                       forged,
                       attestation(1, {5}),
                       attestation(1, {4}),
                       attestation(3),
                       {Kind::receipt, test_chip(1), test_receipt(1)},
                       {Kind::receipt, test_chip(2), test_receipt(1)},
                       {Kind::ranging, test_chip(1), cbor::print_byte_strings({ranged})},
                       {Kind::ranging, test_chip(2), cbor::print_byte_strings({ranged})},
                       {Kind::name, test_chip(1), {'a', '/', 'b'}},
                       {Kind::name, test_chip(2), {'a', '/', '<'}},
                       {Kind{99}, test_chip(1), {}}}),
            (Names{"ok", "authority_document_old", "authority_chip_denied", "authority_chip_denied",
                   "cose_signature", "ok", "authority_document_old", "authority_chip_denied", "ok",
                   "cose_signature", "ok", "receipt_chip", "ok", "cbor_range", "cbor_range"}));
  EXPECT_EQ(leader->authority().chips().attestation(test_chip(1)), attestation(1, {5}).body);
  EXPECT_TRUE(leader->authority().chips().attestation(test_chip(2))->empty());
  EXPECT_EQ(get_json(*leader, "/chips/" + to_hex(test_chip(1).view()))["host"], "a");
  EXPECT_EQ(post_sync(bytes_of("junk")).status, 400U);
}

TEST_P(SyncTest, AForgedBeaconReceiptIsNotStored) {
  const auto round_trips = [&](std::uint64_t chip, Byte damage) {
    auto receipt = ranging_receipt(office.world, order::testing::World::chip(chip).key);
    receipt.back() ^= damage;
    return Statement{Kind::ranging, test_chip(chip), cbor::print_byte_strings({receipt})};
  };
  EXPECT_EQ(errors_of({round_trips(1, 1), round_trips(2, 0)}), (Names{"cose_signature", "ok"}));
  Records& records = leader->authority().records();
  EXPECT_EQ(records.documents(DocumentKind::ranging, test_chip(1))->size(), 0U);
  EXPECT_EQ(records.documents(DocumentKind::ranging, test_chip(2))->size(), 1U);
}

TEST_P(SyncTest, OnlyBeaconReceiptsArePostponedWhileStatementsPileUp) {
  const auto receipt = ranging_receipt(office.world, order::testing::World::chip(2).key);
  const Statement round_trips{Kind::ranging, test_chip(2), cbor::print_byte_strings({receipt})};
  auto holds_up_writer = (follower ? follower : leader)->authority().renewals().lock_chips();
  std::vector<std::future<net::HttpResponse>> backlog(5);
  std::ranges::generate(
      backlog, [&] { return wait_with({.statements = std::vector(statements_max, renewal(1))}); });
  auto late = wait_with({.statements = {round_trips, renewal(2)}});
  holds_up_writer.unlock();
  const Response response = response_of(std::move(late));
  EXPECT_EQ(response.verdicts.at(0).error, errc::authority_rate);
  EXPECT_EQ(response.verdicts.at(1).error, Errc{});
  backlog.clear();
  EXPECT_EQ(errors_of({round_trips}), Names{"ok"});
}

TEST_P(SyncTest, AGroupAcceptsTheSameBeaconReceiptsAsVerifyReceipt) {
  const crypto::PublicKey chip = order::testing::World::chip(1).key;
  const std::vector<Byte> genuine = ranging_receipt(office.world, chip);
  const RangingVerifier beacons(leader->authority().orders().charters());
  SignatureGroup signatures;
  std::vector<bool> expected;
  int wrongly_refused = 0;
  const auto add = [&](ByteView receipt) {
    const bool is_valid = beacons.verify(receipt, chip).has_value();
    const bool is_added = beacons.check(receipt, chip, signatures).has_value();
    if (is_added) expected.push_back(is_valid);
    if (is_valid && !is_added) ++wrongly_refused;
  };
  for (std::size_t bit = 0; bit < 8 * genuine.size(); bit += 3) {
    std::vector<Byte> changed = genuine;
    changed[bit / 8] ^= static_cast<Byte>(1U << bit % 8);
    add(changed);
    add(genuine);
  }
  EXPECT_EQ(wrongly_refused, 0);
  EXPECT_GT(std::ranges::count(expected, false), 100);
  EXPECT_GT(std::ranges::count(expected, true), 100);
  EXPECT_EQ(signatures.verify(*lanes::fastest_verifier()), expected);
}

TEST_P(SyncTest, AHostHearsOfAGpuOnlyWhileItIsItsOwn) {
  auto waiting = wait_with(up_to_date());
  ASSERT_TRUE(leader->authority().admissions().set_host(test_chip(2), "another"));
  ASSERT_EQ(submit_policy(*leader).status, 200U);
  const Response response = response_of(std::move(waiting));
  EXPECT_EQ(response.order_news.at(0).orders.size(), 1U);
  EXPECT_EQ(response.order_news.at(1).error, errc::authority_chip_denied);
  EXPECT_TRUE(response.order_news.at(1).orders.empty());
  EXPECT_EQ(errors_of({renewal(2), attestation(2, {.nonce = claim_nonce(host_grant.hash, {})})}),
            (Names{"ok", "ok"}));
}

TEST_P(SyncTest, AWaitEndsWithAnOrderAnAppealOrItsTime) {
  Request request = up_to_date();
  request.wait = Millis{1};
  EXPECT_TRUE(exchange(request).empty());
  auto waiting = wait_with(request);
  const order::OrderFile file = office.world.suspend_fleet(days(10));
  ASSERT_EQ(submit(*leader, file, {"maker", "regulator-a"}).status, 200U);
  const Response ordered = response_of(std::move(waiting));
  ASSERT_EQ(ordered.orders.size(), 1U) << "once for both GPUs";
  EXPECT_EQ(ordered.order_news.size(), 2U);
  EXPECT_FALSE(ordered.orders[0].proof.empty());

  request = up_to_date();
  request.suspensions = {order::parse_order(file.payload)->hash};
  waiting = wait_with(request);
  const auto appeal = order::make_appeal(
      {office.world.charter().fleet, request.suspensions[0], office.world.now, "unfounded"},
      office.world.party("owner").key.sign);
  ASSERT_EQ(post(*leader, "/appeals", appeal).status, 200U);
  EXPECT_EQ(response_of(std::move(waiting)).appeals.at(0).appeal.envelope, appeal);
}

TEST_P(SyncTest, WaitingRequestsAreLimitedAndGetNothingOnceRevoked) {
  const Request request = up_to_date();
  std::vector<std::future<net::HttpResponse>> waiting(open_requests_max);
  std::ranges::generate(waiting, [&] { return wait_with(request); });
  const net::HttpResponse surplus = post_sync(print_request(request));
  EXPECT_EQ(surplus.status, 429U);
  EXPECT_EQ(net::header_of(surplus.headers, "Retry-After"), "5");
  ASSERT_TRUE(leader->service->grants().remove(host_grant.id()));
  ASSERT_EQ(submit_policy(*leader).status, 200U);
  for (auto& one : waiting)
    EXPECT_EQ(one.get().status, 401U);
}

TEST_P(SyncTest, ReadsStatementsAndDraftsDoNotWaitForTheLock) {
  const auto lock = leader->authority().lock();
  for (const char* const path : {"/chips", "/readyz", "/metrics", "/problems"})
    EXPECT_EQ(get(*leader, path).status, 200U) << path;
  EXPECT_EQ(get_json(*leader, "/healthz")["log_size"], 3);
  EXPECT_EQ(renew(*leader, {1, 1}), 200U);
  EXPECT_EQ(errors_of({renewal(2)}), Names{"ok"});
  EXPECT_EQ(post(*leader, "/batches", bytes_of(terms)).status, 200U);
}

TEST_P(SyncTest, TheClientGetsTheSameLicenceAsTheOlderRouteWithoutPolling) {
  const AuthorityClient direct(front->http.url(), {host});
  Client client(direct, {}, shared_clock, random);
  const auto round = [&] {
    EXPECT_TRUE(client.orders_for(test_chip(1), office.world.charter().hash));
    auto leaf = client.leaf(test_chip(1)).value();
    EXPECT_TRUE(client.post_renewal(signed_request({})));
    client.end_round(seconds(30));
    return leaf;
  };
  for (int i = 0; i < 50; ++i)
    EXPECT_FALSE(round());
  license(*leader);
  ASSERT_TRUE(comes_true([&] { return round().has_value(); }));
  EXPECT_LE(front->requests, 3U);
  const governor::LeafParts polled = direct.leaf(test_chip(1))->value();
  EXPECT_EQ(round()->leaf, polled.leaf);
  EXPECT_EQ(round()->path, polled.path);
  EXPECT_EQ(round()->batch.proof, polled.batch.proof);
}

TEST_P(SyncTest, StatementsOrdersAndDraftsRunSideBySide) {
  std::atomic<int> acknowledged = 0;
  std::vector<std::future<std::uint64_t>> hosts;
  for (std::uint64_t chip = 1; chip <= 3; ++chip) {
    hosts.push_back(std::async(std::launch::async, [&, chip, url = front->http.url() + "/sync"] {
      return write_until_refused(url, chip, acknowledged);
    }));
  }
  const RetryLoop drafts({Millis{1}, Millis{1}}, [&] {
    EXPECT_EQ(verdict(leader->authority().issue(terms, {})), "ok");
    EXPECT_EQ(get(*leader, "/chips").status, 200U);
    return false;
  });
  for (std::uint64_t chip = 4; chip < 12; ++chip) {
    enrol(*leader, chip);
    EXPECT_EQ(submit_policy(*leader).status, 200U);
    pass({});
    license(*leader);
  }
  front.reset();
  license(*leader);
  for (std::uint64_t chip = 1; chip <= 3; ++chip)
    EXPECT_TRUE(is_answered(*leader, {chip, hosts[chip - 1].get()}));
}

TEST_P(SyncTest, AKilledServerHasLostNothingThatItAcknowledged) {
  front.reset();
  follower.reset();
  leader.reset();
  const std::string url_file = directory.path() + "/url";
  const pid_t child = ::fork();
  if (child == 0) {
    leader = open();
    (void)write_text(url_file, front.emplace(leader->authority()).http.url() + "/sync");
    std::this_thread::sleep_for(std::chrono::minutes(2));
    std::_Exit(1);
  }
  ASSERT_TRUE(comes_true([&] { return read_text(url_file).has_value(); }));
  std::atomic<int> acknowledged = 0;
  std::vector<std::future<std::uint64_t>> hosts;
  for (std::uint64_t chip = 1; chip <= 3; ++chip) {
    hosts.push_back(std::async(std::launch::async, [&, chip] {
      return write_until_refused(read_text(url_file).value(), chip, acknowledged);
    }));
  }
  EXPECT_TRUE(comes_true([&] { return acknowledged > 100; }));
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  leader = open();
  ASSERT_TRUE(leader->authority().renewals().catch_up());
  for (std::uint64_t chip = 1; chip <= 3; ++chip) {
    const std::uint64_t last = hosts[chip - 1].get();
    EXPECT_GE(leader->authority().renewals().chips().at(chip - 1)->newest.counter, last);
    const auto stored = leader->authority().chips().attestation(test_chip(chip)).value();
    EXPECT_GE(governor::parse_attestation(cbor::parse_sign1(stored)->payload)->counter, last);
  }
}

TEST_P(SyncTest, AGroupOfWritesIsCommittedWholeOrNotAtAll) {
  Records& records = leader->authority().records();
  const auto write = [&](const Outcome<void>& result) {
    (void)records.write_together([&](Records& group) {
      EXPECT_TRUE(group.put_document({DocumentKind::verdict, test_chip(1), {}, {1}, {}}));
      EXPECT_TRUE(group.put_document({DocumentKind::verdict, test_chip(2), {}, {2}, {}}));
      return result;
    });
    return records.documents_among(DocumentKind::verdict, std::array{test_chip(1), test_chip(2)})
        ->size();
  };
  EXPECT_EQ(write(refuse(errc::authority_busy, "test")), 0U);
  EXPECT_EQ(write({}), 2U);
}

TEST_P(SyncTest, TheRetentionLastsUntilAnotherIsChosen) {
  Records& records = leader->authority().records();
  EXPECT_EQ(update_retention(records, {}), days(400));
  for (const Millis chosen : {days(800), days(30)}) {
    EXPECT_EQ(update_retention(records, chosen), chosen);
    EXPECT_EQ(update_retention((follower ? follower : leader)->authority().records(), {}), chosen);
  }
}

TEST_P(SyncTest, PruningKeepsDenialsAndTheLicenceThatABundleNeeds) {
  for (std::uint64_t chip = 4; chip <= 6; ++chip)
    enrol(*leader, chip);
  for (std::uint64_t chip = 1; chip <= 5; ++chip)
    ASSERT_EQ(renew(*leader, {chip, 1}), 200U);
  for (int batch = 0; batch < 4; ++batch) {
    pass(days(1));
    license(*leader);
  }
  ASSERT_EQ(errors_of({attestation(1, {.licence = 1})}), Names{"ok"});
  const auto leaf = [&](std::uint64_t chip, int licence) {
    return get(follower ? *follower : *leader,
               "/leaves/" + to_hex(test_chip(chip).view()) + "/" + std::to_string(licence));
  };
  const auto kept = [&] {
    return std::vector{leaf(1, 1).body, leaf(6, 1).body, leaf(6, 2).body, leaf(2, 3).body,
                       get(*leader, "/orders").body};
  };
  const std::vector<std::string> before = kept();
  pass(days(100));  // Only the times of the batches count.
  Authority& authority = leader->authority();
  for (const bool is_due : {true, true, false})
    EXPECT_EQ(prune_oldest_batch(authority.records(), authority.archive(), days(2)), is_due);
  EXPECT_EQ(authority.archive().roots()->size(), 2U);
  EXPECT_EQ(kept(), before);
  EXPECT_EQ(leaf(1, 1).status, 200U);
  EXPECT_EQ(leaf(1, 2).status, 404U);
  EXPECT_EQ(leaf(2, 1).status, 404U);
  EXPECT_EQ(get(*leader, "/limits").status, 200U);
}

}  // namespace
}  // namespace daymark::authority::sync
