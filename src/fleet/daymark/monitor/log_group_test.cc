#include "daymark/monitor/log_group.h"

#include <gtest/gtest.h>

#include "daymark/base/manual_clock.h"
#include "daymark/monitor/errors.h"
#include "daymark/monitor/monitor_testing.h"
#include "daymark/order/leaf.h"

namespace daymark::monitor {
namespace {

using order::testing::Logged;
using order::testing::World;

tlog::NoteSigner signer_of(const std::string& name) {
  return {name, {crypto::SeededRandom(std::hash<std::string>{}(name)).draw<32>()}};
}

/// A log of its own with the witness and the mirror that all logs here share.
class OwnLog {
 public:
  explicit OwnLog(const std::string& origin) : signer_(signer_of(origin)) {}

  [[nodiscard]] std::string vkey() const { return tlog::format_vkey(signer_, tlog::type_ed25519); }

  [[nodiscard]] const std::string& origin() const { return signer_.name; }

  void append(const Logged& order) {
    tree_.append(order.envelope);
    entries_.push_back(order.envelope);
  }

  void show(testing::FakeSource& source, UnixMillis now) const {
    const std::string body = tlog::checkpoint_body(origin(), tree_.head());
    std::string lines = tlog::sign_body(signer_, body);
    for (const char* name : {"witness", "mirror"})
      lines += tlog::cosign_body(signer_of(name), body, now);
    source.note = tlog::make_note(body, lines);
    source.served = entries_;
  }

 private:
  tlog::NoteSigner signer_;
  tlog::Tree tree_;
  std::vector<std::vector<Byte>> entries_;
};

/// One fleet with two logs of different operators, and an owner's monitor of both.
class SeveralLogs : public ::testing::Test {
 protected:
  SeveralLogs() {
    const auto line = [](const std::string& name) {
      return name + " " + tlog::format_vkey(signer_of(name), tlog::type_cosignature);
    };
    order::Charter source = world_.source();
    source.log_policy = world_.keep("log " + north_.vkey() + "\nlog " + south_.vkey() +
                                    "\nwitness " + line("witness") + "\nquorum witness");
    source.mirror_policy = world_.keep("witness " + line("mirror") + "\nquorum mirror");
    world_.set_charter(source);
    first_ = world_.encoded_charter();
    start();
  }

  /// Opens the monitors on their disks, as after a restart.
  void start() {
    logs_.reset();
    MonitorOptions options;
    options.charter = first_;
    options.following = {{World::chip(0).id}, world_.party("owner").key.open};
    logs_.emplace(follow(north_, 0, std::move(options)));
    MonitorOptions beside;
    beside.beside = &logs_->first();
    logs_->add(follow(south_, 1, std::move(beside)));
  }

  FollowedLog follow(const OwnLog& log, std::size_t number, MonitorOptions options) {
    options.origin = log.origin();
    auto source = std::make_unique<testing::FakeSource>(log.origin());
    sources_.at(number) = source.get();
    auto memory = disks_.at(number).memory(log.vkey());
    EXPECT_TRUE(memory);
    auto monitor = Monitor::open(*std::move(memory), std::move(options), clock_);
    EXPECT_TRUE(monitor);
    return {log.origin(), *std::move(monitor), std::move(source)};
  }

  /// One round; the names of what was found. The mirror keeps the first log alone.
  std::string look() {
    north_.show(*sources_[0], world_.now);
    south_.show(*sources_[1], world_.now);
    north_.show(mirror_, world_.now);
    const std::array<LogSource*, 1> mirrors{&mirror_};
    const auto done = logs_->look(mirrors);
    return (done ? "" : "unreachable: ") + testing::names(logs_->take_alarms());
  }

  Logged suspend(std::uint64_t chip) {
    const order::Target target{World::chip(chip).id, 2, Digest{1}};
    return world_.prove(world_.suspend_chip(target, days(2)), {"owner", "regulator-a"});
  }

  World world_;
  OwnLog north_{"north.example"};
  OwnLog south_{"south.example"};
  std::vector<Byte> first_;
  ManualClock clock_{order::testing::world_start};
  std::array<testing::Disks, 2> disks_;
  std::array<testing::FakeSource*, 2> sources_{};
  testing::FakeSource mirror_{"mirror"};
  std::optional<LogGroup> logs_;
};

TEST_F(SeveralLogs, EachIsReadAndNamed) {
  north_.append(suspend(1));
  EXPECT_EQ("", look());
  south_.append(suspend(0));
  north_.show(*sources_[0], world_.now);
  south_.show(*sources_[1], world_.now);
  ASSERT_TRUE(logs_->look({}));
  const auto alarms = logs_->take_alarms();
  ASSERT_EQ("monitor_names_chip", testing::names(alarms));
  EXPECT_EQ("entry 0 of south.example", alarms[0].subject);
  EXPECT_EQ("", look());
  start();
  EXPECT_EQ("", look());
}

TEST_F(SeveralLogs, AnAmendmentInOneIsKnownInTheOther) {
  const Logged amend = world_.prove(world_.amend(world_.successor()), {"owner", "regulator-a"});
  world_.set_charter(world_.successor());
  const Logged next = world_.prove(world_.amend(world_.successor()), {"owner", "regulator-a"});
  world_.set_charter(world_.successor());
  // The first one is in the second log, and the other way round.
  north_.append(next);
  south_.append(amend);
  north_.append(suspend(1));
  south_.append(suspend(1));
  EXPECT_EQ("monitor_names_fleet monitor_names_fleet", look());
  // After a restart neither log is without the other's charter.
  start();
  south_.append(suspend(1));
  EXPECT_EQ("", look());
}

TEST_F(SeveralLogs, ALeafCountsInTheLogThatHasIt) {
  const auto batch = [&] {
    std::vector<order::testing::LeafDelivery> deliveries;
    world_.now = world_.now + seconds(1);
    const std::vector<std::vector<Byte>> leaves{order::testing::encoded(
        order::testing::licence_for(World::chip(0), Digest{5}, world_.now, hours(20)))};
    const Logged logged = world_.prove(world_.batch(leaves, deliveries), {"authority"});
    const auto& own = deliveries.front();
    return std::pair(logged, order::print_leaf_file({own.leaf, {own.index}, {1}, own.path}));
  };
  const auto [first, first_leaf] = batch();
  const auto [second, second_leaf] = batch();
  const auto [nowhere, lost_leaf] = batch();
  north_.append(first);
  south_.append(second);
  EXPECT_EQ("", look());
  for (const auto& leaf : {first_leaf, second_leaf, lost_leaf})
    ASSERT_TRUE(logs_->check_leaf(leaf, "leaf"));
  EXPECT_EQ("monitor_leaf_unlogged", testing::names(logs_->take_alarms()));
}

TEST_F(SeveralLogs, ALogThatIsGoneHoldsUpNoOther) {
  sources_[0]->silent = true;
  south_.append(suspend(0));
  south_.show(*sources_[1], world_.now);
  EXPECT_FALSE(logs_->look({}));
  EXPECT_EQ("monitor_names_chip", testing::names(logs_->take_alarms()));
}

TEST_F(SeveralLogs, AHeadBelongsToItsOwnLog) {
  north_.append(suspend(1));
  south_.append(suspend(2));
  EXPECT_EQ("", look());
  EXPECT_TRUE(logs_->hear(sources_[0]->note, "a friend"));
  EXPECT_TRUE(logs_->hear(sources_[1]->note, "a friend"));
  EXPECT_EQ("", testing::names(logs_->take_alarms()));
  OwnLog other("south.example");
  other.append(suspend(3));
  testing::FakeSource split("split");
  other.show(split, world_.now);
  EXPECT_TRUE(logs_->hear(split.note, "a friend"));
  EXPECT_EQ("log_split", testing::names(logs_->take_alarms()));
}

}  // namespace
}  // namespace daymark::monitor
