// What the authority hands out is enough: a chip that slept through a history ends where one stands
// that took every order as it came.
#include <gtest/gtest.h>

#include "daymark/authority/chip_testing.h"
#include "daymark/base/hex.h"

namespace daymark::authority {
namespace {

using governor::testing::Device;
using order::OrderKind;
using testing::verdict;

class LateChipTest : public ::testing::Test {
 protected:
  void SetUp() override { start(); }

  void start() {
    fleet = std::make_unique<testing::Fleet>();
    awake = &fleet->enrol(1);
    asleep = &fleet->enrol(2);
    next.reset();
    version = 0;
  }

  [[nodiscard]] testing::Office& office() { return fleet->office; }

  [[nodiscard]] order::testing::World& world() { return fleet->office.world; }

  void submit(const order::OrderFile& file, std::initializer_list<std::string> names) {
    const auto done = office().submit(file, names);
    ASSERT_EQ(verdict(done), "ok");
    deliver(*awake);
  }

  /// As an agent does it: what counts under the charter that the chip holds, until that stands.
  void deliver(Device& device) {
    for (Digest held{}; held != charter_of(device);) {
      held = charter_of(device);
      const auto due = office().desk->orders_for({device.chip.id, held});
      ASSERT_EQ(verdict(due), "ok");
      for (const HandedOrder& order : *due)
        ASSERT_EQ(verdict(device.client().apply(testing::parts_of(order))), "ok");
    }
  }

  static Digest charter_of(Device& device) {
    return crypto::sha256(device.client().charter().value());
  }

  void amend() {
    if (next) return;
    next = world().successor();
    next->name = world().keep("Revision " + std::to_string(next->revision));
    submit(world().amend(*next), {"owner", "regulator-a"});
  }

  void wait(Millis span) {
    awake->wait(span);
    awake->range();
    EXPECT_TRUE(awake->governor().advance(awake->tick));
    if (!next || office().desk->charter()->revision != next->revision) return;
    world().set_charter(*next);
    next.reset();
  }

  void step(unsigned what) {
    switch (what % 8) {
      case 0: return submit(world().policy({}), {"owner", "regulator-a"});
      case 1: return submit(world().firmware(Digest{1}, ++version), {"owner", "maker"});
      case 2: return submit(world().suspend_fleet(days(2)), {"maker", "regulator-a"});
      case 3: return submit(world().scope_order(OrderKind::resume, {}), {"regulator-b"});
      case 4: return amend();
      default: return wait(hours(20 * (what % 8 - 4)));
    }
  }

  /// What a chip obeys now and knows to come.
  static std::string stand(Device& device) {
    const governor::State& state = device.governor().state();
    std::string out(to_hex(crypto::sha256(state.charter)).substr(0, 4));
    const auto add = [&](const char* name, bool held, const Digest& order) {
      out += std::string(" ") + name + (held ? to_hex(order).substr(0, 4) : "-");
    };
    add("next ", state.other_role == governor::OtherCharter::waiting, state.succession.order);
    add("policy ", state.policy.held, state.policy.order);
    add("next ", state.next_policy.held, state.next_policy.order);
    add("firmware ", state.firmware.held, state.firmware.order);
    add("next ", state.next_firmware.held, state.next_firmware.order);
    add("suspension ", state.suspensions[0].held, state.suspensions[0].order);
    for (const UnixMillis time : governor::issue_times(state))
      out += " " + std::to_string((time - order::testing::world_start).value / 1000);
    return out;
  }

  std::unique_ptr<testing::Fleet> fleet;
  Device* awake = nullptr;
  Device* asleep = nullptr;
  std::optional<order::Charter> next;  ///< waits to bind
  std::uint64_t version = 0;
};

TEST_F(LateChipTest, ItEndsWhereTheOthersStand) {
  for (std::uint64_t seed = 1; seed <= 24; ++seed) {
    start();
    crypto::SeededRandom random(seed);
    std::string history;
    for (int i = 0; i < 10; ++i) {
      const unsigned what = random.draw<1>().front();
      history += std::to_string(what % 8);
      ASSERT_NO_FATAL_FAILURE(step(what)) << seed << ": " << history;
    }
    asleep->sleep({});
    asleep->range();
    ASSERT_NO_FATAL_FAILURE(deliver(*asleep)) << seed << ": " << history;
    EXPECT_EQ(stand(*asleep), stand(*awake)) << seed << ": " << history;
  }
}

TEST_F(LateChipTest, ASoldChipLeavesHoweverLateItHearsOfIt) {
  order::Charter other = world().other_fleet();
  // The owner of the other fleet amends it, too.
  other.quorums[static_cast<std::size_t>(OrderKind::amend)] =
      "group both all authority regulator-a\nquorum both";
  const order::Target target{asleep->chip.id, 2, office().records->head(asleep->chip.id)->hash};
  submit(world().transfer(target, asleep->chip, other), {"owner", "regulator-a"});
  amend();
  wait(days(4));
  ASSERT_EQ(office().desk->charter()->revision, 2U);
  submit(world().policy({}), {"owner", "regulator-a"});
  asleep->sleep({});
  asleep->range();
  const Digest held = charter_of(*asleep);
  const auto due = office().desk->orders_for({asleep->chip.id, held}).value();
  ASSERT_EQ(due.size(), 3U);
  ASSERT_EQ(verdict(asleep->client().apply(testing::parts_of(due.front()))), "ok");
  EXPECT_TRUE(equal(asleep->governor().state().charter, order::testing::encoded(other)))
      << "its notice was over";
}

}  // namespace
}  // namespace daymark::authority
