// Authority and governor together: every history of lawful orders, with a chip that hears of them
// at once, late or after a loss of power, as long as it leads to a state that is new. In each one
// the chip obeys what the log says, once it hears.
//
// A state is what decides anything later: what the authority would hand to the chip, and what the
// chip knows, with times relative to now, in halves of the notice and cut off where more changes
// nothing.
#include <cstdlib>
#include <deque>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/authority/chip_testing.h"
#include "daymark/authority/licences/batch_desk.h"
#include "daymark/authority/licences/leaf_desk.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"

namespace daymark::authority {
namespace {

using governor::Standing;
using governor::testing::Device;
using order::OrderKind;
using testing::verdict;

constexpr Millis half_notice = hours(36);

/// An order that was accepted, as its parties know it.
struct Announced {
  OrderKind kind = OrderKind::suspend;
  bool own = false;  ///< names the chip
  Digest hash{};
  Digest charter{};
  UnixMillis issued;
  UnixMillis binds_at;
  UnixMillis until;

  [[nodiscard]] bool holds(UnixMillis now) const { return binds_at < now && now < until; }
};

/// One history, from the enrolment on.
class Course {
 public:
  Course() { desk_drafts(); }

  // What can happen. Refused where an amendment waits already; all else is accepted.
  void listen() {
    pass();
    hear();
  }

  void lose_power() {
    pass();
    chip_.sleep({});
  }

  void suspend_fleet() { submit(world().suspend_fleet(half_notice), {"maker", "regulator-a"}); }

  void suspend_chip() {
    submit(world().suspend_chip(target(), half_notice), {"maker", "regulator-a"});
  }

  void resume_fleet() {
    submit(world().scope_order(OrderKind::resume, {}), {"maker", "regulator-a"});
  }

  void resume_chip() {
    submit(world().scope_order(OrderKind::resume, {target()}), {"maker", "regulator-a"});
  }

  /// Names a program that nobody runs.
  void forbid_work() { submit(world().policy({{"other", Digest{1}}}), {"owner", "regulator-a"}); }

  void amend() {
    if (next_) return;
    next_ = world().successor();
    next_->name = world().keep(fmt::format("Revision {}", next_->revision));
    submit(world().amend(*next_), {"owner", "regulator-a"});
  }

  /// Signed and public; the chip gets its leaf when it hears.
  void license() {
    const auto draft = batches_->draft(R"({"validity_s": 259200, "allowance_teraops": 1000000})");
    ASSERT_EQ(verdict(draft), "ok");
    order::OrderFile file = order::parse_order_file(draft->order_file).value();
    world().sign(file, {"authority"});
    ASSERT_EQ(verdict(office().desk->submit(order::print_order_file(file))), "ok");
    world().now = world().now + seconds(1);
  }

  /// As an agent does it: time, what counts, the newest leaf, the open request.
  void hear() {
    chip_.range();
    for (Digest held{}; held != charter_held();) {
      held = charter_held();
      const auto due = office().desk->orders_for({chip_.chip.id, held});
      ASSERT_EQ(verdict(due), "ok");
      for (const HandedOrder& order : *due)
        ASSERT_EQ(verdict(chip_.client().apply(testing::parts_of(order))), "ok");
    }
    take_leaf();
    const auto request = chip_.client().request_renewal();
    ASSERT_EQ(verdict(request), "ok");
    ASSERT_EQ(verdict(office().renewals->take_one(*request)), "ok");
  }

  [[nodiscard]] std::string state() {
    const governor::State& knows = chip_.governor().state();
    std::string out = fmt::format("{} {}{} {} ", static_cast<int>(chip_.standing()),
                                  static_cast<int>(knows.other_role), is_behind() ? "<" : "=",
                                  until(knows.succession.binds_at));
    for (std::size_t i = 0; i < knows.suspensions.size(); ++i) {
      const governor::Suspension& one = knows.suspensions[i];
      out += one.held ? fmt::format("s{}{}{} ", one.is_active() ? "!" : "", until(one.binds_at),
                                    until(governor::end_of(one)))
                      : "- ";
      out += fmt::format("{} ", until(knows.suspended_until[i]));
    }
    out += fmt::format("p{}{}{} ", knows.policy.held ? 1 : 0, knows.next_policy.held ? 1 : 0,
                       until(knows.next_policy.binds_at));
    out += fmt::format("l{}{}{}{} ", knows.current.held ? 1 : 0, knows.next.held ? 1 : 0,
                       until(knows.next.from), until(knows.lease.not_after));
    return out + unheard();
  }

  /// What the log says, reckoned without any of the code above; asked of a chip that has heard.
  void check() {
    EXPECT_FALSE(is_behind()) << "it holds another charter";
    const UnixMillis now = world().now;
    const Announced* const stop = standing_suspension(now);
    const Standing standing = chip_.standing();
    if (stop == nullptr) {
      EXPECT_NE(standing, Standing::suspended) << "nothing binds";
    } else if (had_its_own_notice(*stop)) {
      EXPECT_EQ(standing, Standing::suspended) << "its notice is over";
    }
    EXPECT_FALSE(is_licensed(now) && standing == Standing::lapsed);
    // A chip that only observes refuses nothing. In grace, the same limits apply as before.
    const bool enforces = standing == Standing::licensed || standing == Standing::grace;
    const bool limited = enforces && forbidden(now);
    const bool idle = standing == Standing::suspended || standing == Standing::lapsed;
    EXPECT_EQ(verdict(chip_.ask()) == "ok", !limited && !idle) << verdict(chip_.ask());
  }

 private:
  [[nodiscard]] testing::Office& office() { return fleet_.office; }

  [[nodiscard]] order::testing::World& world() { return fleet_.office.world; }

  [[nodiscard]] order::Target target() {
    const order::StreamHead head = office().records->head(chip_.chip.id).value();
    return {chip_.chip.id, head.seq + 1, head.hash};
  }

  [[nodiscard]] Digest charter_held() { return crypto::sha256(chip_.client().charter().value()); }

  [[nodiscard]] Digest charter_in_force() { return crypto::sha256(office().desk->charter_bytes()); }

  [[nodiscard]] bool is_behind() { return charter_held() != charter_in_force(); }

  void desk_drafts() {
    testing::Office& at = office();
    leaves_ = std::make_unique<LeafDesk>(*at.records, at.archive);
    batches_ =
        std::make_unique<BatchDesk>(BatchStores{*at.records, at.archive, at.renewals->chips()},
                                    *at.desk, at.clock, at.world.random());
  }

  void pass() {
    chip_.wait(half_notice);
    if (!next_ || office().desk->charter()->revision != next_->revision) return;
    world().set_charter(*next_);
    next_.reset();
  }

  void submit(const order::OrderFile& file, std::initializer_list<std::string> names) {
    const order::Order order = order::parse_order(file.payload).value();
    const auto done = office().submit(file, names);
    ASSERT_EQ(verdict(done), "ok");
    announced_.push_back({order.kind, order.stream() == order::Stream::chip, order.hash,
                          order.charter, order.issued, done->publication->binds_at, order.until});
  }

  void take_leaf() {
    const auto found = leaves_->newest(office().records->chip(chip_.chip.id)->value());
    ASSERT_EQ(verdict(found), "ok");
    if (!*found || order::parse_leaf((*found)->leaf)->id <= chip_.governor().state().last_leaf)
      return;
    const StoredOrder batch = office().records->order((*found)->batch).value().value();
    // One that answers no request of this chip, or came too late, is refused.
    (void)chip_.client().accept_leaf({testing::parts_of(office().desk->handed(batch).value()),
                                      (*found)->leaf, (*found)->index, (*found)->path});
  }

  /// In paces from now, rounded down; what is long past or far off is as good as any.
  [[nodiscard]] int until(UnixMillis time) {
    const std::int64_t away = (time - world().now).value;
    const std::int64_t paces =
        away >= 0 ? away / half_notice.value : -1 - (-away - 1) / half_notice.value;
    return static_cast<int>(std::clamp<std::int64_t>(paces, -3, 4));
  }

  /// What the authority has for the chip, in the order of the log.
  [[nodiscard]] std::string unheard() {
    std::string out;
    const governor::State& knows = chip_.governor().state();
    const auto handed = office().desk->orders_for({chip_.chip.id, charter_held()}).value();
    for (const HandedOrder& due : handed) {
      const Digest hash = order::parse_signed_order(due.envelope)->order.hash;
      const auto order = std::ranges::find(announced_, hash, &Announced::hash);
      if (order == announced_.end()) continue;
      const bool known =
          hash == knows.succession.order ||
          std::ranges::find(knows.marks, hash, &governor::Mark::order) != knows.marks.end();
      out += fmt::format("{}{}{}{}{} ", known ? "" : "?", static_cast<int>(order->kind),
                         order->own ? "c" : "f", until(order->binds_at), until(order->until));
    }
    const auto leaf = leaves_->newest(office().records->chip(chip_.chip.id)->value()).value();
    if (!leaf) return out;
    const order::Leaf newest = order::parse_leaf(leaf->leaf).value();
    return out + fmt::format("{}{}{}", newest.id > knows.last_leaf ? "?" : "",
                             newest.kind == order::LeafKind::denial ? "d" : "l",
                             until(newest.not_after));
  }

  [[nodiscard]] const Announced* latest(OrderKind kind, bool own) {
    const Announced* out = nullptr;
    for (const Announced& order : announced_)
      if (order.kind == kind && order.own == own && order.charter == charter_in_force())
        out = &order;
    return out;
  }

  [[nodiscard]] bool is_lifted(const Announced& stop) {
    for (const bool own : {false, true}) {
      const Announced* const resume = latest(OrderKind::resume, own);
      const bool covers = resume != nullptr && (own || !stop.own);
      if (covers && resume->issued >= stop.issued) return true;
    }
    return false;
  }

  [[nodiscard]] const Announced* standing_suspension(UnixMillis now) {
    for (const bool own : {false, true}) {
      const Announced* const stop = latest(OrderKind::suspend, own);
      if (stop != nullptr && stop->holds(now) && !is_lifted(*stop)) return stop;
    }
    return nullptr;
  }

  /// By the newest leaf, which must have come to the chip.
  [[nodiscard]] bool is_licensed(UnixMillis now) {
    const auto leaf = leaves_->newest(office().records->chip(chip_.chip.id)->value()).value();
    if (!leaf) return false;
    const order::Leaf newest = order::parse_leaf(leaf->leaf).value();
    if (newest.kind == order::LeafKind::denial || newest.not_after <= now) return false;
    EXPECT_EQ(chip_.governor().state().lease.id, newest.id) << "a valid licence did not arrive";
    return true;
  }

  /// No notice runs during a suspension.
  [[nodiscard]] bool had_its_own_notice(const Announced& stop) {
    return std::ranges::none_of(announced_, [&](const Announced& other) {
      return other.kind == OrderKind::suspend && other.hash != stop.hash &&
             other.until > stop.issued && other.binds_at < stop.binds_at;
    });
  }

  [[nodiscard]] bool forbidden(UnixMillis now) {
    return std::ranges::any_of(announced_, [&](const Announced& order) {
      return order.kind == OrderKind::policy && order.charter == charter_in_force() &&
             order.holds(now);
    });
  }

  testing::Fleet fleet_{order::Edition::second};
  Device& chip_ = fleet_.enrol(1);
  std::unique_ptr<LeafDesk> leaves_;
  std::unique_ptr<BatchDesk> batches_;
  std::optional<order::Charter> next_;  ///< waits to bind
  std::vector<Announced> announced_;    ///< as they were issued
};

using Act = void (Course::*)();
/// Numbers of acts, one after the other.
using History = std::vector<std::size_t>;

/// Some of all acts, so that their states come to an end.
struct Profile {
  const char* name;
  std::vector<Act> acts;
  std::size_t states;  ///< for a quick run; 0: to the end
};

std::string told(const History& history) {
  return fmt::format("{}", fmt::join(history, " "));
}

class ExplorationTest : public ::testing::TestWithParam<Profile> {
 protected:
  /// Plays a history and returns where it leads; then the chip hears, and must obey the log.
  static std::string play(const History& history) {
    Course course;
    for (const std::size_t act : history)
      (course.*GetParam().acts.at(act))();
    std::string out = course.state();
    course.hear();
    course.check();
    return out;
  }

  static std::size_t most_states() {
    const char* const wanted = std::getenv("DAYMARK_LONG");
    const bool thorough = wanted != nullptr && std::string_view(wanted) == "1";
    if (GetParam().states == 0) return SIZE_MAX;
    // Without a limit, the long run would not end within its hour.
    return thorough ? 500 : GetParam().states;
  }
};

TEST_P(ExplorationTest, AChipThatHearsObeysTheLog) {
  std::set<std::string> known = {play({})};
  std::deque<History> open = {{}};
  while (!open.empty() && known.size() < most_states()) {
    for (std::size_t act = 0; act < GetParam().acts.size(); ++act) {
      History next = open.front();
      next.push_back(act);
      const std::string state = play(next);
      ASSERT_FALSE(HasFailure()) << "after " << told(next) << "\n" << state;
      if (known.insert(state).second) open.push_back(std::move(next));
    }
    open.pop_front();
  }
  fmt::print("{}: {} states, {} left\n", GetParam().name, known.size(), open.size());
}

INSTANTIATE_TEST_SUITE_P(
    Profiles, ExplorationTest,
    ::testing::Values(
        Profile{"Fleet", {&Course::listen, &Course::suspend_fleet, &Course::resume_fleet}, 0},
        Profile{
            "Late",
            {&Course::listen, &Course::lose_power, &Course::suspend_fleet, &Course::resume_fleet},
            40},
        Profile{"BothScopes",
                {&Course::listen, &Course::lose_power, &Course::suspend_fleet,
                 &Course::suspend_chip, &Course::resume_fleet, &Course::resume_chip},
                40},
        Profile{"Charters",
                {&Course::listen, &Course::lose_power, &Course::amend, &Course::suspend_fleet},
                40},
        Profile{"Licences",
                {&Course::listen, &Course::license, &Course::suspend_chip, &Course::forbid_work},
                40}),
    [](const auto& profile) { return std::string(profile.param.name); });

}  // namespace
}  // namespace daymark::authority
