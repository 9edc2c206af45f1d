// Bundles of chips whose charter changed, or is of the second edition.
#include <algorithm>

#include <gtest/gtest.h>

#include "daymark/bundle/arrangement.h"
#include "daymark/bundle/builder.h"
#include "daymark/bundle/bundle_testing.h"
#include "daymark/bundle/errors.h"
#include "daymark/bundle/verify.h"
#include "daymark/crypto/random.h"
#include "daymark/governor/governor_testing.h"
#include "daymark/order/errors.h"

namespace daymark::bundle {
namespace {

using governor::testing::verdict;
using order::Edition;
using order::OrderKind;
using order::testing::Logged;

/// What an authority keeps of one chip: all public orders, and a receipt of those that the chip
/// took.
class EditionTest : public ::testing::Test {
 protected:
  /// Under a charter of this edition.
  void enrol(Edition edition) {
    found(edition);
    enrol_now();
  }

  void found(Edition edition) {
    world.set_charter(of_edition(world.source(), edition));
    first_charter = world.encoded_charter();
  }

  void enrol_now() {
    const auto nonce = device.client().begin_enrolment();
    ASSERT_EQ(verdict(nonce), "ok");
    log(world.prove(world.enrol(device.chip, *nonce), {"owner", "authority"}));
    keep(device.client().enrol(orders.back(), world.encoded_charter()));
    device.range();
  }

  static order::Charter of_edition(order::Charter charter, Edition edition) {
    charter.edition = edition;
    charter.trial = edition == Edition::second;
    return charter;
  }

  /// Public from now on; a second later than the one before.
  std::size_t log(const Logged& order) {
    orders.push_back(governor::testing::parts_of(order));
    device.wait(seconds(1));
    return orders.size() - 1;
  }

  std::size_t log_stop() {
    return log(world.prove(world.suspend_chip(device.target(), days(2)), {"owner", "regulator-a"}));
  }

  std::size_t log_resume() {
    return log(world.prove(world.scope_order(OrderKind::resume, {device.target()}), {"owner"}));
  }

  std::size_t log_firmware(std::uint64_t version) {
    return log(world.prove(world.firmware(Digest{static_cast<Byte>(version)}, version),
                           {"owner", "maker"}));
  }

  /// An amendment that has bound when this returns.
  void amend(Edition edition, bool taken = true) {
    const order::Charter next = of_edition(world.successor(), edition);
    const std::size_t amendment = log(world.prove(world.amend(next), {"owner", "regulator-a"}));
    if (taken) take(amendment);
    world.set_charter(next);
    const Millis notice = world.charter().bounds.notice + hours(1);
    taken ? device.live(notice) : device.wait(notice);
  }

  void take(std::size_t order) { keep(device.client().apply(orders.at(order))); }

  void keep(const Outcome<governor::Signed<governor::OrderReceipt>>& receipt) {
    ASSERT_EQ(verdict(receipt), "ok");
    receipts.push_back(receipt->bytes);
  }

  /// As `evidence bundle` does: it knows the charter in force, and asks for others.
  std::vector<Part> make() {
    auto builder = Builder::begin(world.encoded_charter());
    EXPECT_EQ(verdict(builder), "ok");
    const ByteArray<16> nonce{1};
    const auto attestation = device.client().attest(nonce);
    EXPECT_EQ(verdict(attestation), "ok");
    builder->add_attestation(attestation->bytes);
    for (const governor::OrderParts& order : orders)
      EXPECT_EQ(verdict(builder->add_order(order)), "ok");
    if (const auto missing = builder->missing_charter()) {
      EXPECT_EQ(*missing, crypto::sha256(first_charter));
      EXPECT_EQ(verdict(builder->add_charter(first_charter)), "ok");
      EXPECT_FALSE(builder->missing_charter());
    }
    for (const std::vector<Byte>& receipt : receipts)
      builder->add_receipt(receipt);
    auto parts = std::move(*builder).finish();
    EXPECT_EQ(verdict(parts), "ok");
    return parts.value_or(std::vector<Part>{});
  }

  [[nodiscard]] BundleVerdict judge(const std::vector<Part>& parts) const {
    return testing::verify_and_keep(parts, crypto::sha256(first_charter));
  }

  /// The names of the orders in their sequence, and what the bundle says of the chip.
  void expect_taken(const std::vector<std::string>& names, std::string_view sentence) {
    const std::vector<Part> parts = make();
    std::vector<std::string> found;
    for (const Part& part : parts)
      if (part.kind == PartKind::order) found.push_back(part.name);
    EXPECT_EQ(found, names);
    const BundleVerdict verdict = judge(parts);
    EXPECT_EQ(name_of(verdict.result), "verified") << verdict.detail;
    EXPECT_TRUE(std::ranges::any_of(verdict.statements, [&](const Statement& one) {
      return one.text.find(sentence) != std::string::npos;
    })) << to_text(verdict);
  }

  void expect_refused(const std::vector<Part>& parts, Errc reason) {
    const BundleVerdict verdict = judge(parts);
    EXPECT_EQ(name_of(verdict.result), "refused");
    EXPECT_EQ(entry_of(verdict.reason).name, entry_of(reason).name) << verdict.detail;
  }

  order::testing::World world;
  governor::testing::Device device{world};
  std::vector<governor::OrderParts> orders;
  std::vector<std::vector<Byte>> receipts;
  std::vector<Byte> first_charter;
};

std::vector<Part> without_order(std::vector<Part> parts, std::string_view name) {
  std::erase_if(parts, [&](const Part& part) { return part.name == name; });
  std::erase_if(parts, [](const Part& part) { return part.kind == PartKind::receipt; });
  EXPECT_TRUE(arrange(parts));
  return parts;
}

TEST_F(EditionTest, AChipEnrolledUnderTheSecondEditionShowsAllThatItTook) {
  enrol(Edition::second);
  const std::size_t stop = log_stop();
  const std::size_t firmware = log_firmware(2);
  const std::size_t late = log_stop();
  const std::size_t resume = log_resume();
  // In another sequence than the log's, and without the stop that a later one has overtaken.
  take(firmware);
  take(late);
  take(resume);
  receipts.pop_back();  // lost
  EXPECT_EQ(device.client().apply(orders[stop])->content.outcome,
            governor::ApplyOutcome::without_effect);
  expect_taken({"order 1: enrol", "order 2: firmware", "order 3: suspend", "order 4: resume"},
               "obeyed these 4 orders and no others");
}

TEST_F(EditionTest, WhatTheChainDoesNotHoldIsRefused) {
  enrol(Edition::second);
  take(log_firmware(2));
  take(log_stop());
  const std::vector<Part> whole = make();
  ASSERT_EQ(judge(whole).result, BundleResult::verified);
  expect_refused(without_order(whole, "order 2: firmware"), errc::bundle_heads);
  expect_refused(without_order(whole, "order 3: suspend"), errc::bundle_heads);
  std::vector<Part> swapped = whole;
  const auto of_order = [&](std::string_view name) {
    return std::ranges::find(swapped, name, &Part::name);
  };
  std::swap(of_order("order 2: firmware")->content, of_order("order 3: suspend")->content);
  ASSERT_TRUE(arrange(swapped));
  expect_refused(swapped, errc::bundle_heads);
  // A lawful order that the chip never took.
  const std::size_t more = log_firmware(3);
  std::vector<Part> padded = whole;
  padded.push_back({PartKind::order, {}, print_order_part(orders[more])});
  ASSERT_TRUE(arrange(padded));
  EXPECT_EQ(judge(padded).result, BundleResult::refused);
}

/// As bound_bytes_test.cc does with the first edition's.
TEST_F(EditionTest, ATransferAndAReleaseAreShown) {
  enrol(Edition::second);
  take(log(world.prove(world.transfer(device.target(), device.chip, world.other_fleet()),
                       {"owner", "regulator-a"})));
  take(log(world.prove(world.scope_order(OrderKind::release, {device.target()}),
                       {"owner", "regulator-a"})));
  expect_taken({"order 1: enrol", "order 2: transfer", "order 3: release"}, "and no others");
}

TEST_F(EditionTest, AnOrderThatIsSignedAndLoggedButUnlawfulIsRefused) {
  enrol(Edition::second);
  const auto stop = [&](Millis length) { return world.suspend_chip(device.target(), length); };
  const std::initializer_list<std::string> both{"owner", "regulator-a"};
  const order::Target stranger{order::testing::World::chip(7).id, 2, {}};
  const std::vector<Logged> unlawful{
      world.prove(stop(days(2)), {"regulator-a"}),
      world.prove(stop(days(200)), both),
      world.prove(stop(days(9)), both, {.time = world.now + days(2)}),
      world.prove(stop(days(2)), both, {.time = world.now - days(2)}),
      world.prove(stop(days(2)), both, {.time = world.now, .witnesses = 1}),
      world.prove(stop(days(2)), both, {.time = world.now, .mirrors = 0}),
      world.prove(stop(days(2)), both, {.time = world.now, .log_signs = false}),
      world.prove(world.suspend_chip(stranger, days(2)), both),
      world.prove(world.scope_order(OrderKind::release, {device.target()}), {"regulator-a"}),
      world.prove(world.amend(world.source()), both),
      world.prove(world.transfer(device.target(), device.chip, world.successor()), both)};
  for (const Logged& order : unlawful) {
    std::vector<Part> parts = make();
    parts.push_back({PartKind::order, {}, print_order_part(governor::testing::parts_of(order))});
    ASSERT_TRUE(arrange(parts));
    EXPECT_TRUE(judge(parts).part.starts_with("order 2: "));
  }
}

TEST_F(EditionTest, EachByteIsBound) {
  enrol(Edition::second);
  take(log_firmware(2));
  take(log_stop());
  const std::vector<Part> whole = make();
  ASSERT_EQ(judge(whole).result, BundleResult::verified);
  crypto::SeededRandom random(3);
  for (std::size_t i = 0; i < 40 * whole.size(); ++i) {
    const auto draw = random.draw<3>();
    std::vector<Part> parts = whole;
    std::vector<Byte>& content = parts[i % parts.size()].content;
    content[(std::size_t{draw[0]} << 8U | draw[1]) % content.size()] ^=
        static_cast<Byte>(1U << draw[2] % 8U);
    EXPECT_EQ(judge(parts).result, BundleResult::refused) << parts[i % parts.size()].name;
  }
}

TEST_F(EditionTest, AnOrderThatWasKeptFromTheLogsReadersIsMissed) {
  enrol(Edition::second);
  const std::size_t secret = log_firmware(2);
  take(secret);
  take(log_stop());
  orders.erase(orders.begin() + static_cast<std::ptrdiff_t>(secret));
  const std::vector<Part> parts = make();
  expect_refused(parts, errc::bundle_heads);
}

TEST_F(EditionTest, AfterAnAmendmentTheBundleBeginsWithTheFirstCharter) {
  enrol(Edition::first);
  take(log_stop());
  amend(Edition::first);
  take(log_firmware(2));
  expect_taken({"order 1: enrol", "order 2: suspend", "order 3: amend", "order 4: firmware"},
               "followed the fleet's orders up to number 2 and its own orders up to number 2");
}

TEST_F(EditionTest, AChipThatWasEnrolledAfterAnAmendmentHasABundle) {
  enrol(Edition::first);
  amend(Edition::first);
  governor::testing::Device other(world, 2);
  const auto nonce = other.client().begin_enrolment();
  ASSERT_EQ(verdict(nonce), "ok");
  // Of the first chip's own orders the authority hands out none.
  std::erase_if(orders, [](const governor::OrderParts& order) {
    return order::parse_signed_order(order.envelope)->order.kind == OrderKind::enrol;
  });
  receipts.clear();
  log(world.prove(world.enrol(other.chip, *nonce), {"owner", "authority"}));
  keep(other.client().enrol(orders.back(), world.encoded_charter()));
  const ByteArray<16> ask{1};
  const auto make_for_other = [&] {
    auto builder = Builder::begin(world.encoded_charter());
    builder->add_attestation(other.client().attest(ask)->bytes);
    for (const governor::OrderParts& order : orders)
      EXPECT_EQ(verdict(builder->add_order(order)), "ok");
    EXPECT_TRUE(builder->missing_charter());
    EXPECT_EQ(verdict(builder->add_charter(first_charter)), "ok");
    return std::move(*builder).finish().value_or(std::vector<Part>{});
  };
  EXPECT_EQ(name_of(judge(make_for_other()).result), "verified") << judge(make_for_other()).detail;
  other.tick = other.tick + hours(1);
  log_firmware(2);
  ASSERT_EQ(verdict(other.client().apply(orders.back())), "ok");
  EXPECT_EQ(name_of(judge(make_for_other()).result), "verified") << judge(make_for_other()).detail;
}

TEST_F(EditionTest, WhereTheSecondEditionFollowsTheFirstItsChainBegins) {
  enrol(Edition::first);
  take(log_stop());
  take(log_firmware(2));
  amend(Edition::second);
  expect_taken({"order 1: enrol", "order 2: suspend", "order 3: firmware", "order 4: amend"},
               "obeyed these 0 orders under the second edition and no others");
  take(log_firmware(3));
  take(log_stop());
  amend(Edition::second);
  take(log_resume());
  expect_taken({"order 1: enrol", "order 2: suspend", "order 3: firmware", "order 4: amend",
                "order 5: firmware", "order 6: suspend", "order 7: amend"},
               "obeyed these 3 orders under the second edition and no others");
  const std::vector<Part> whole = make();
  expect_refused(without_order(whole, "order 2: suspend"), errc::bundle_heads);
  expect_refused(without_order(whole, "order 3: firmware"), errc::order_stream);
  expect_refused(without_order(whole, "order 5: firmware"), errc::bundle_heads);
}

TEST_F(EditionTest, AChipThatCameUnderTheSecondCharterShowsHowThatCameAbout) {
  found(Edition::second);
  static_cast<void>(log_firmware(2));
  amend(Edition::second, false);
  enrol_now();
  take(log_firmware(3));
  expect_taken({"order 1: amend", "order 2: enrol", "order 3: firmware"},
               "obeyed these 2 orders and no others");
}

}  // namespace
}  // namespace daymark::bundle
