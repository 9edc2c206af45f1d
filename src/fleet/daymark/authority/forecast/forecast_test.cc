#include "daymark/authority/forecast/forecast.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>
#include <sqlite3.h>

#include "daymark/authority/chip_testing.h"
#include "daymark/authority/orders/appeal_desk.h"
#include "daymark/authority/protocol/batch_terms.h"

namespace daymark::authority::forecast {
namespace {

using order::OrderKind;
using Lines = std::vector<std::string>;

/// Four GPUs under a second-edition charter.
class ForecastTest : public ::testing::Test {
 protected:
  ForecastTest() {
    for (std::uint64_t i = 0; i < 4; ++i)
      chips.push_back(fleet.enrol(i).chip);
    start = world.now;
  }

  /// A batch in the archive, with the largest job of each GPU. It leaves out those that have 0.
  order::OrderFile batch(const std::vector<std::uint32_t>& limits) {
    const auto writer = office.archive.begin().value();
    std::vector<std::vector<Byte>> leaves;
    for (std::size_t i = 0; i < limits.size(); ++i) {
      order::Leaf leaf = order::testing::licence_for(chips[i], {}, world.now, days(7));
      leaf.cluster_max = limits[i];
      leaf.link_megabytes_per_second = 0;
      if (limits[i] == 0) continue;
      EXPECT_TRUE(writer->add(leaves.emplace_back(order::testing::encoded(leaf))));
    }
    EXPECT_TRUE(writer->finish(limits.size(), world.now + days(1)));
    std::vector<order::testing::LeafDelivery> deliveries;
    return world.batch(leaves, deliveries);
  }

  void license_for_days(int count, const std::vector<std::uint32_t>& limits) {
    for (int day = 0; day < count; ++day) {
      ASSERT_EQ(testing::verdict(office.submit(batch(limits), {"authority"})), "ok");
      world.now = world.now + days(1) - seconds(1);
    }
  }

  void submit(const order::OrderFile& file) {
    ASSERT_EQ(testing::verdict(office.submit(file, {"owner", "regulator-a"})), "ok");
  }

  order::OrderFile suspension(std::size_t gpu) {
    return world.suspend_chip({chips[gpu].id, 2, office.records->head(chips[gpu].id)->hash},
                              days(10));
  }

  Sources sources() { return {*office.records, batches, *office.desk, world.now}; }

  static std::unique_ptr<ParsedFile> parsed(const order::OrderFile& file) {
    return parse_file(order::print_order_file(file)).value();
  }

  /// "DAY[-DAY] WHAT BEFORE>AFTER xCOUNT" for each change.
  [[nodiscard]] Lines lines(const Outcome<Forecast>& forecast) const {
    const auto day = [&](UnixMillis time) {
      return std::to_string((time - start).value / days(1).value);
    };
    Lines out;
    for (const auto& [change, count, slots] : forecast.value().changes) {
      const auto value = [&](std::uint64_t number) {
        return change.aspect == entitlement::Aspect::work
                   ? std::string(name_of(static_cast<entitlement::WorkState>(number)))
                   : std::to_string(number);
      };
      out.push_back(day(change.from) +
                    (change.until == entitlement::never ? "" : "-" + day(change.until)) + " " +
                    std::string(name_of(change.aspect)) + " " + value(change.before) + ">" +
                    value(change.after) + " x" + std::to_string(count));
    }
    return out;
  }

  Lines consequences(const order::OrderFile& file) {
    return lines(consequences_of(sources(), *parsed(file)));
  }

  testing::Fleet fleet{order::Edition::second};
  testing::Office& office = fleet.office;
  order::testing::World& world = office.world;
  BatchSummaries batches{*office.records, office.archive, 60};
  std::vector<order::testing::Chip> chips;
  UnixMillis start;
};

TEST_F(ForecastTest, ABatchChangesEachGpuFromItsOwnTerms) {
  license_for_days(12, {384, 8, 384, 384});
  EXPECT_EQ(consequences(batch({384, 8, 384, 384})), Lines{});
  EXPECT_EQ(consequences(batch({64, 64, 64, 384})),
            (Lines{"12 cluster_max 8>64 x1", "15 cluster_max 384>64 x2"}));
}

TEST_F(ForecastTest, AGpuThatABatchLeavesOutLapses) {
  license_for_days(5, {8, 8, 8, 8});
  // The last licence is from day 4, and this charter has one day of grace.
  EXPECT_EQ(consequences(batch({8, 0, 8, 8})).at(0), "12-42 work limited>lapsed x1");
}

TEST_F(ForecastTest, AnAmendmentEndsASuspension) {
  license_for_days(4, {8, 8, 8, 8});
  submit(suspension(2));
  EXPECT_EQ(lines(future_of(sources(), *office.records->chip(chips[2].id).value())),
            (Lines{"7 work limited>suspended x1", "17 work suspended>limited x1"}));
  license_for_days(2, {8, 8, 8, 8});
  const auto forecast = consequences_of(sources(), *parsed(world.amend(world.successor())));
  EXPECT_EQ(lines(forecast), Lines{"9-17 work suspended>limited x1"});
  EXPECT_EQ(forecast->changes.at(0).first_slots, std::vector<std::uint64_t>{2});
}

TEST_F(ForecastTest, ASuspensionThatAnAmendmentEndsBeforeItStartsIsRefused) {
  const order::OrderFile first = suspension(0);
  const order::OrderFile for_fleet = world.suspend_fleet(days(1));
  EXPECT_EQ(testing::verdict(check_takes_effect(sources(), *parsed(first))), "ok");
  submit(world.amend(world.successor()));
  for (const order::OrderFile& file : {first, for_fleet}) {
    const Outcome<void> checked = check_takes_effect(sources(), *parsed(file));
    ASSERT_EQ(testing::verdict(checked), "authority_order_ineffective");
    EXPECT_TRUE(checked.error().detail.starts_with("an amendment ends it"));
  }
}

TEST_F(ForecastTest, ASuspensionThatAnotherDelaysBeyondItsEndIsRefused) {
  submit(world.suspend_fleet(days(12)));
  world.now = world.now + days(4);
  EXPECT_EQ(testing::verdict(check_takes_effect(sources(), *parsed(suspension(0)))),
            "authority_order_ineffective");
}

TEST_F(ForecastTest, OnlyAGpuThatServedTheFleetsSuspensionsHasUsedUpItsDays) {
  const order::Bounds& bounds = world.charter().bounds;
  for (Millis served; served < bounds.suspension_budget; served = served + days(10)) {
    submit(world.suspend_fleet(days(10)));
    world.now = world.now + days(14);
  }
  chips.push_back(fleet.enrol(4).chip);
  const auto checked = [&](const order::OrderFile& file) {
    return testing::verdict(check_takes_effect(sources(), *parsed(file)));
  };
  EXPECT_EQ(checked(suspension(0)), "authority_order_ineffective");
  EXPECT_EQ(checked(suspension(4)), "ok");
  EXPECT_EQ(checked(world.suspend_fleet(days(1))), "ok");
}

TEST_F(ForecastTest, TheYearlyLimitEndsASuspensionEarly) {
  Millis left = world.charter().bounds.suspension_budget;
  for (; left > days(13); left = left - days(13)) {
    submit(world.suspend_fleet(days(13)));
    world.now = world.now + days(17);
  }
  const order::OrderFile last = world.suspend_fleet(days(13));
  submit(last);
  const SuspensionSpan span =
      read_suspensions(sources()).value()(chips[0].id, false).value().value();
  EXPECT_LT(span.until, parsed(last)->order.until);
  EXPECT_LT(std::abs((span.until - span.from - left).value), minutes(1).value);
  const UnixMillis ordered = parsed(last)->order.until;
  EXPECT_EQ(span.latest_end, ordered);
  const SuspensionEnds ends = ends_of_suspension(sources(), parsed(last)->order).value();
  EXPECT_EQ(ends.each, std::vector{span.until});
  EXPECT_EQ(ends.latest, ordered);

  // A GPU that was switched off at the start is still serving after the forecast end.
  world.now = span.until + hours(1);
  const SuspensionLookup lookup = read_suspensions(sources()).value();
  EXPECT_FALSE(lookup(chips[0].id, false).value());
  EXPECT_EQ(lookup(chips[0].id, true).value().value().until, ordered);
}

TEST_F(ForecastTest, ASuspensionIsListedInWholeSeconds) {
  ChipDetails details;
  details.suspension = {UnixMillis{1060}, UnixMillis{2060}};
  nlohmann::ordered_json out;
  add_details(details, out);
  EXPECT_EQ(out["suspension"].dump(),
            R"({"from":"1970-01-01T00:00:01Z","until":"1970-01-01T00:00:02Z"})");
}

TEST_F(ForecastTest, BatchesThatWereNotReadYetAreReportedAndReadByTheNextCall) {
  license_for_days(8, {8, 8, 8, 8});
  BatchSummaries slow(*office.records, office.archive, 20);
  const Sources limited{*office.records, slow, *office.desk, world.now};
  const auto order = parsed(suspension(0));
  EXPECT_FALSE(consequences_of(limited, *order)->is_complete);
  EXPECT_TRUE(consequences_of(limited, *order)->is_complete);
}

TEST_F(ForecastTest, AStoredSummaryMakesReadingTheLeavesUnnecessary) {
  license_for_days(12, {384, 8, 0, 384});
  const auto order = parsed(batch({64, 64, 64, 64}));
  const Lines from_leaves = lines(consequences_of(sources(), *order));
  ASSERT_FALSE(from_leaves.empty());
  const std::vector<Digest> roots = office.archive.roots().value();
  for (const Digest& root : roots) {
    ASSERT_TRUE(store_summary(*office.records, root, batches.read(root).value()));
    ASSERT_TRUE(office.archive.remove(root));
  }
  BatchSummaries restarted(*office.records, office.archive, 0);
  const auto forecast =
      consequences_of({*office.records, restarted, *office.desk, world.now}, *order);
  EXPECT_TRUE(forecast.value().is_complete);
  EXPECT_EQ(lines(forecast), from_leaves);
}

TEST_F(ForecastTest, ARestartedAuthorityKnowsOfAppealsAndConfirmations) {
  license_for_days(4, {8, 8, 8, 8});
  const order::OrderFile stop = world.suspend_fleet(days(12));
  submit(stop);
  const auto future = [&] {
    OrderDesk restarted(*office.records, office.archive, *office.publisher, office.clock,
                        world.encoded_charter());
    EXPECT_TRUE(restarted.load());
    const ChipRecord gpu = *office.records->chip(chips[0].id).value();
    Lines out = lines(future_of({*office.records, batches, restarted, world.now}, gpu));
    EXPECT_EQ(out, lines(future_of(sources(), gpu)));
    return out;
  };
  const Lines whole{"7 work limited>suspended x1", "19 work suspended>limited x1"};
  EXPECT_EQ(future(), whole);
  const auto appeal =
      AppealDesk(*office.records, *office.publisher, *office.desk)
          .submit(order::make_appeal(
              {world.charter().fleet, parsed(stop)->order.hash, world.now, "unfounded"},
              world.party("owner").key.sign));
  EXPECT_NE(future(), whole);
  world.now = world.now + seconds(5);
  submit(world.confirm({}, appeal.value().hash));
  EXPECT_EQ(future(), whole);
}

/// Counts the statements and rows of the SQLite connections that are opened while it exists.
class SqliteTraffic {
 public:
  SqliteTraffic() { sqlite3_auto_extension(entry_point()); }

  SqliteTraffic(const SqliteTraffic&) = delete;
  SqliteTraffic& operator=(const SqliteTraffic&) = delete;
  SqliteTraffic(SqliteTraffic&&) = delete;
  SqliteTraffic& operator=(SqliteTraffic&&) = delete;

  ~SqliteTraffic() { sqlite3_cancel_auto_extension(entry_point()); }

  static std::uint64_t& count() {
    static std::uint64_t statements_and_rows = 0;
    return statements_and_rows;
  }

 private:
  using EntryPoint = void (*)();

  static int trace(sqlite3* database, char** /*error*/, const sqlite3_api_routines* /*api*/) {
    const auto add = [](unsigned, void*, void*, void*) {
      ++count();
      return 0;
    };
    return sqlite3_trace_v2(database, SQLITE_TRACE_STMT | SQLITE_TRACE_ROW, add, nullptr);
  }

  static EntryPoint entry_point() {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): SQLite casts it back.
    return reinterpret_cast<EntryPoint>(&trace);
  }
};

class ForecastTraffic : public SqliteTraffic, public ForecastTest {};

TEST_F(ForecastTraffic, DoesNotGrowWithTheNumberOfOrders) {
  license_for_days(4, {8, 8, 8, 8});
  const auto next_suspension = [&] {
    world.now = world.now + seconds(1);
    const order::StreamHead head = office.records->head(chips[0].id).value();
    return world.suspend_chip({chips[0].id, head.seq + 1, head.hash}, days(10));
  };
  const auto traffic = [&] {
    const auto order = parsed(next_suspension());
    count() = 0;
    EXPECT_TRUE(check_takes_effect(sources(), *order));
    EXPECT_TRUE(consequences_of(sources(), *order));
    return count();
  };
  submit(next_suspension());
  const std::uint64_t with_batches = traffic();
  const std::uint64_t after_one = traffic();
  EXPECT_LT(after_one, with_batches);
  for (int i = 0; i < 20; ++i)
    submit(next_suspension());
  EXPECT_EQ(traffic(), after_one);
}

TEST(BatchSummary, ReleasedGpusAddNoEntries) {
  BatchSummaryBuilder builder;
  const order::Leaf licence = order::testing::licence_for(order::testing::World::chip(0), {},
                                                          order::testing::world_start, days(7));
  order::Leaf released;
  released.kind = order::LeafKind::denial;
  released.denial_reason = released_reason;
  for (std::uint64_t slot = 0; slot < 100; ++slot)
    if (slot != 50) builder.add(slot, slot % 3 == 1 ? released : licence);
  const BatchSummary summary = std::move(builder).finish();
  EXPECT_EQ(summary.size(), 4U);
  for (const std::uint64_t slot : {0U, 48U, 51U, 99U})
    EXPECT_TRUE(std::holds_alternative<entitlement::Licence>(content_at(summary, slot))) << slot;
  for (const std::uint64_t slot : {50U, 100U})
    EXPECT_EQ(content_at(summary, slot), LeafContent{}) << slot;
}

}  // namespace
}  // namespace daymark::authority::forecast
