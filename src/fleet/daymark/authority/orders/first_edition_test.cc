// Records that release 810b736 left, with orders in them that chips refused: everything later goes
// its way again.
#include <gtest/gtest.h>

#include "daymark/authority/chip_testing.h"
#include "daymark/authority/licences/batch_desk.h"
#include "daymark/authority/protocol/errors.h"

namespace daymark::authority {
namespace {

using governor::testing::Device;
using order::OrderKind;
using testing::verdict;

class FirstEditionTest : public ::testing::Test {
 protected:
  [[nodiscard]] testing::Office& office() { return fleet.office; }

  /// As that release stored it: with its place, before anybody judged it.
  Digest store(order::OrderFile file, std::initializer_list<std::string> names) {
    const order::OrderFile unsigned_file = file;
    office().world.sign(file, names);
    const order::Order order = order::parse_order(file.payload).value();
    const StoredOrder stored{
        order.hash, order.kind, order::print_order_file(file), {}, office().world.now};
    const std::vector<StreamPlace> places{{{}, order.seq}};
    EXPECT_EQ(verdict(office().records->add_order(stored, places)), "ok");
    EXPECT_TRUE(office().publisher->append_once(order::envelope_of(file).value()));
    (void)office().world.prove(unsigned_file, names);
    office().world.now = office().world.now + seconds(1);
    return order.hash;
  }

  /// And made public what it could.
  void publish(const Digest& hash) {
    const StoredOrder stored = office().records->order(hash).value().value();
    const auto file = order::parse_order_file(stored.file).value();
    const auto index = office().publisher->append_once(order::envelope_of(file).value());
    const auto head = office().publisher->cosigned_checkpoint(office().world.charter());
    const std::string proof = office().publisher->prove(*index, *head).value();
    const UnixMillis now = office().world.now;
    ASSERT_TRUE(office().records->publish_order(hash, {*index, proof, now, now + days(3)}));
  }

  /// `resume --expires 400d`, signed by one regulator.
  order::OrderFile careless_resume() {
    order::ScopeContent scope;
    scope.reason = "careless";
    const std::vector<Byte> content = order::write_scope(scope);
    order::DraftRequest request;
    request.kind = OrderKind::resume;
    request.times = {office().world.now, office().world.now + days(400), {}, {}};
    request.content = content;
    request.fleet_head = office().world.fleet_head();
    return order::draft_order(request, office().world.charter(), office().world.random()).value();
  }

  void reopen() {
    ASSERT_EQ(verdict(office().reopen_desk()), "ok");
    report = office().desk->publish_pending().value();
  }

  void deliver() {
    const Digest charter = office().world.charter().hash;
    const auto due = office().desk->orders_for({device.chip.id, charter}).value();
    for (const HandedOrder& order : due)
      EXPECT_EQ(verdict(device.client().apply(testing::parts_of(order))), "ok");
  }

  /// Asks, is drafted a licence, and takes it.
  std::string_view renewed() {
    const std::vector<Byte> request = device.client().request_renewal().value();
    EXPECT_EQ(verdict(office().renewals->take_one(request)), "ok");
    BatchDesk batches({*office().records, office().archive, office().renewals->chips()},
                      *office().desk, office().clock, office().world.random());
    const auto draft = batches.draft(R"({"validity_s": 604800, "allowance_teraops": 9})");
    order::OrderFile file = order::parse_order_file(draft->order_file).value();
    office().world.sign(file, {"authority"});
    const auto done = office().desk->submit(order::print_order_file(file));
    EXPECT_EQ(verdict(done), "ok");
    LeafDesk leaves(*office().records, office().archive);
    const LeafRecord leaf =
        leaves.newest(office().records->chip(device.chip.id)->value()).value().value();
    const StoredOrder batch = office().records->order(leaf.batch).value().value();
    return verdict(
        device.client().accept_leaf({testing::parts_of(office().desk->handed(batch).value()),
                                     leaf.leaf, leaf.index, leaf.path}));
  }

  testing::Fleet fleet;
  Device& device = fleet.enrol(1);
  PendingReport report;
};

TEST_F(FirstEditionTest, AResumeThatChipsRefusedKeepsNothingBack) {
  store(careless_resume(), {"regulator-a"});
  const Digest policy = store(office().world.policy({}), {"owner", "regulator-a"});
  publish(policy);
  ASSERT_EQ(office().records->head({})->seq, 2U);
  reopen();
  EXPECT_EQ(report.published, 1U) << "a resume is never late";
  EXPECT_TRUE(report.unpublished.empty());
  deliver();
  EXPECT_EQ(device.governor().state().next_policy.order, policy);
  EXPECT_EQ(renewed(), "ok");
  // Chips with an image of that release stand before the resume: what comes now follows there.
  EXPECT_EQ(office().records->head({}).value(), order::StreamHead{});
}

TEST_F(FirstEditionTest, ASuspensionThatCanNeverBePublicKeepsNothingBack) {
  const Digest first = store(office().world.policy({}), {"owner", "regulator-a"});
  publish(first);
  const Digest wrong = store(office().world.suspend_fleet(days(15)), {"maker", "regulator-a"});
  reopen();
  ASSERT_EQ(report.unpublished.size(), 1U);
  EXPECT_EQ(report.unpublished.front().hash, wrong);
  EXPECT_TRUE(report.unpublished.front().hopeless);
  EXPECT_FALSE(report.worth_another());
  EXPECT_EQ(office().records->head({})->hash, first);
  const auto stop =
      office().submit(office().world.suspend_fleet(days(2)), {"maker", "regulator-a"});
  ASSERT_EQ(verdict(stop), "ok");
  deliver();
  EXPECT_EQ(device.governor().state().suspensions[0].order, stop->hash);
  EXPECT_EQ(renewed(), "ok");
}

/// Its governors took the amendment that was logged first, and refused the other.
TEST_F(FirstEditionTest, OfTwoAmendmentsTheFirstLoggedIsInForce) {
  const auto amend = [&](const char* name) {
    order::Charter next = office().world.successor();
    next.name = name;
    const Digest order = store(office().world.amend(next), {"owner", "regulator-a"});
    publish(order);
    return order;
  };
  const Digest april = amend("April");
  amend("March");
  reopen();
  EXPECT_EQ(office().desk->charter()->revision, 1U);
  office().world.now = office().world.now + days(4);
  EXPECT_EQ(office().desk->charter()->name, "April");
  device.tick = device.tick + days(4);
  device.range();
  const auto due =
      office().desk->orders_for({device.chip.id, office().world.charter().hash}).value();
  ASSERT_EQ(due.size(), 1U);
  EXPECT_EQ(order::parse_signed_order(due.front().envelope)->order.hash, april);
  deliver();
  EXPECT_EQ(crypto::sha256(device.client().charter().value()),
            crypto::sha256(office().desk->charter_bytes()));
}

/// One regulator forgot --gpu: that release freed the whole fleet.
TEST_F(FirstEditionTest, AReleaseOfTheWholeFleetIsVoid) {
  store(office().world.scope_order(OrderKind::release, {}), {"regulator-a"});
  reopen();
  ASSERT_EQ(report.unpublished.size(), 1U);
  EXPECT_TRUE(report.unpublished.front().hopeless);
  const Digest charter = office().world.charter().hash;
  EXPECT_TRUE(office().desk->orders_for({device.chip.id, charter})->empty());
  EXPECT_EQ(renewed(), "ok");
}

}  // namespace
}  // namespace daymark::authority
