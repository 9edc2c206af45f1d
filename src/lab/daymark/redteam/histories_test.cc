// Random histories of careless hands over the real authority, witnesses, agents and governors:
// ordinary commands with wrong options, late signatures, restarts, second agents, clocks that are
// off and helpers that are silent. Whatever one party does, honest chips work, valid licences
// arrive, and a lawful suspension binds and ends when it says.
#include <cstdlib>
#include <string>

#include <gtest/gtest.h>

#include "daymark/base/error_table.h"
#include "daymark/crypto/random.h"
#include "daymark/redteam/law_attacks.h"

namespace daymark::redteam {
namespace {

using governor::Standing;
using order::OrderKind;

/// One history from one seed: one party errs, the others go about their business.
class History {
 public:
  explicit History(std::uint64_t seed) : dice_(seed ^ 0x5EED) {
    auto opened = sim::SmallFleet::open({.seed = seed});
    EXPECT_TRUE(opened) << (opened ? "" : describe(opened.error()));
    if (!opened) return;
    fleet_ = *std::move(opened);
    careless_ = std::array{"owner", "maker", "regulator-a", "authority"}.at(roll(4));
    helper_ = roll(5);
  }

  void play(int days_long) {
    for (int day = 0; fleet_ && day < days_long && !::testing::Test::HasFailure(); ++day) {
      for (std::uint64_t acts = roll(4); acts > 0; --acts)
        err();
      if (!suspended_by_.value) restrain();
      for (int part = 0; part < 4; ++part) {
        fleet_->wait(hours(6));
        check();
      }
    }
  }

  [[nodiscard]] std::string told() const { return told_; }

 private:
  [[nodiscard]] std::uint64_t roll(std::uint64_t sides) {
    return get_big_endian<std::uint64_t>(dice_.draw<8>()) % sides;
  }

  [[nodiscard]] Millis any_span(std::int64_t most_hours) {
    return hours(static_cast<std::int64_t>(roll(static_cast<std::uint64_t>(most_hours))));
  }

  void tell(const std::string& what) { told_ += what + "; "; }

  /// An ordinary command of the careless party, with whatever options, or a helper's failure.
  void err() {
    switch (roll(9)) {
      case 0:
      case 1:
      case 2: return draft_something();
      case 3: return sign_an_old_draft();
      case 4: return issue_something();
      case 5: return disturb_the_host();
      default: return disturb_a_helper();
    }
  }

  void draft_something() {
    constexpr std::array kinds = {OrderKind::suspend, OrderKind::resume, OrderKind::release,
                                  OrderKind::policy};
    sim::OrderSpec wish{.kind = kinds.at(roll(kinds.size())),
                        .lasting = any_span(1000),
                        .expires = any_span(12'000),
                        .not_before = any_span(2000),
                        .issued = any_span(200) - hours(100)};
    if (roll(2) == 0) wish.chips = {roll(2)};
    auto file = fleet_->draft(wish);
    if (!file) return;
    fleet_->sign(*file, {careless_});
    tell(std::string(careless_) + " " + std::string(order::name_of(wish.kind)));
    if (roll(3) == 0) {
      kept_ = std::move(*file);
    } else {
      (void)fleet_->submit(*file);
    }
  }

  void sign_an_old_draft() {
    if (!kept_) return;
    tell("an old draft");
    (void)fleet_->submit(*kept_);
    kept_.reset();
  }

  /// Any licence is the authority's to give.
  void issue_something() {
    tell("odd terms");
    (void)fleet_->issue({.validity = any_span(400),
                         .cluster_max = roll(3),
                         .allowance_teraops = roll(3) * 1'000'000'000});
  }

  void disturb_the_host() {
    sim::FleetChip& chip = *fleet_->chips().at(roll(2));
    if (roll(3) != 0) {
      tell("restart");
      (void)chip.restart();
      chip.range(fleet_->beacons());
    } else if (++agents_ < 4) {
      tell("one more agent");
      chip.add_agent(fleet_->services());
    }
  }

  /// Always the same helper: more than one at a time is more than the charter bears.
  void disturb_a_helper() {
    const bool now = roll(2) == 0;
    const Millis error = any_span(2000) - hours(1000);
    tell(now ? "a helper fails" : "it is back");
    switch (helper_) {
      case 0: return fleet_->silence("north", now);
      case 1: return fleet_->silence("west", now);
      case 2: return fleet_->set_clock("east", now ? error : Millis{});
      case 3: fleet_->beacons().at(2).silent = now; return;
      default: fleet_->beacons().at(1).lie = now ? error : Millis{}; return;
    }
  }

  /// Two careful parties suspend the second chip for two days.
  void restrain() {
    const auto done =
        fleet_->order({.kind = OrderKind::suspend, .chips = {1}, .lasting = days(2)},
                      {"regulator-b", careless_ == std::string_view("maker") ? "owner" : "maker"});
    ASSERT_TRUE(done) << told_ << describe(done.error());
    suspended_by_ = fleet_->clock().now();
  }

  void check() {
    sim::FleetChip& honest = *fleet_->chips().front();
    EXPECT_TRUE(honest.works()) << told_ << "state " << static_cast<int>(honest.standing());
    EXPECT_EQ(honest.standing(), Standing::licensed) << told_;
    const Millis since = fleet_->clock().now() - suspended_by_;
    const Millis notice = fleet_->charter().bounds.notice;
    const bool suspended = fleet_->chips().at(1)->standing() == Standing::suspended;
    if (since < notice) {
      EXPECT_FALSE(suspended) << told_ << "before its notice was over";
    }
    if (since > notice + hours(12) && since < notice + days(2) - hours(1)) {
      EXPECT_TRUE(suspended) << told_ << "it should bind";
    }
    if (since > notice + days(2) + hours(12)) {
      EXPECT_FALSE(suspended) << told_ << "it should be over";
      suspended_by_ = UnixMillis{};
    }
  }

  std::unique_ptr<sim::SmallFleet> fleet_;
  crypto::SeededRandom dice_;
  const char* careless_ = "owner";
  std::uint64_t helper_ = 0;
  std::optional<order::OrderFile> kept_;
  UnixMillis suspended_by_;  ///< when the running lawful suspension was logged; 0: none
  int agents_ = 1;
  std::string told_;
};

/// DAYMARK_LONG plays for minutes instead of seconds.
TEST(HistoriesTest, OneCarelessPartyStopsNobody) {
  const char* const wanted = std::getenv("DAYMARK_LONG");
  const bool thorough = wanted != nullptr && std::string_view(wanted) == "1";
  const std::uint64_t histories = thorough ? 200 : 6;
  for (std::uint64_t seed = 1; seed <= histories && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    History history(seed);
    history.play(thorough ? 40 : 16);
  }
}

}  // namespace
}  // namespace daymark::redteam
