// Real governors work and attest, and GET /usage is compared with what they did.
#include "daymark/authority/metering/collector.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/authority/chip_testing.h"
#include "daymark/authority/protocol/grants_testing.h"

namespace daymark::authority::metering {
namespace {

using governor::testing::Device;

class MeteringTest : public ::testing::Test {
 protected:
  /// A new collector each time, as after a restart, with one GPU on a page.
  void collect() {
    Collector collector(authority, [](const std::string&) { return 100; }, 1);
    for (int page = 0; page < 3; ++page)
      ASSERT_TRUE(collector.step());
  }

  void attest(Device& device) {
    ASSERT_TRUE(authority.chips().take_attestation(device.client().attest(Digest{1})->bytes));
    collect();
  }

  /// Records the past `span` at 20 to 40 % of the peak.
  void record(Device& device, Millis span, std::uint64_t watts = 500) {
    const auto s = static_cast<std::uint64_t>(span.value / 1000);
    const UnixMillis now = office.world.now;
    const ledger::Sums use{{20 * s}, {40 * s}, {watts * s}, {1000 * s}};
    ASSERT_TRUE(device.client().record_usage({now + -span, now, use, Level::declared, {}}));
  }

  void work(Millis span) {
    gpu.live(span);
    record(gpu, span);
  }

  void renew() {
    gpu.wait(seconds(1));
    ASSERT_TRUE(office.renewals->take_one(gpu.client().request_renewal().value()));
    const auto draft =
        authority.batches().draft(R"({"validity_s": 604800, "allowance_teraops": 1000000})");
    order::OrderFile file = order::parse_order_file(draft.value().order_file).value();
    office.world.sign(file, {"authority"});
    ASSERT_TRUE(office.desk->submit(order::print_order_file(file)));
    const LeafRecord leaf = **authority.leaves().newest(*authority.chips().chip(gpu.chip.id));
    const HandedOrder batch = *office.desk->handed(**office.records->order(leaf.batch));
    ASSERT_TRUE(
        gpu.client().accept_leaf({testing::parts_of(batch), leaf.leaf, leaf.index, leaf.path}));
  }

  nlohmann::json usage() {
    net::HttpRequest request;
    request.method = "GET";
    request.path = "/usage";
    request.headers.push_back({"Authorization", "Bearer " + ring.grant(Role::auditor)});
    return nlohmann::json::parse(authority.handle(request).body);
  }

  void expect_steady(std::size_t series, int gpus, std::size_t least_intervals) {
    const nlohmann::json found = usage()["history"][series];
    const double gpu_seconds = gpus * found["step_s"].get<double>();
    EXPECT_GE(found["intervals"].size(), least_intervals);
    EXPECT_LE(std::ssize(found["intervals"]), intervals_kept);
    const std::map<std::string, double> rates{{"gpu_ms", 1000},
                                              {"joules", 500},
                                              {"teraops_low", 20},
                                              {"teraops_high", 40},
                                              {"teraops_peak", 100}};
    for (const nlohmann::json& one : found["intervals"]) {
      for (const auto& [name, rate] : rates)
        ASSERT_NEAR(one[name].get<double>(), rate * gpu_seconds, 4) << name << one;
    }
  }

  void expect_governors_count() {
    attest(gpu);
    const governor::Lease& lease = gpu.governor().state().lease;
    const nlohmann::json item = usage()["items"].at(0);
    EXPECT_EQ(item["allowance_teraops"], std::to_string(lease.allowance.value));
    EXPECT_EQ(item["used_teraops"], std::to_string(lease.used.value));
    EXPECT_EQ(item["is_upper_bound"], false);
  }

  testing::Fleet fleet;
  testing::Office& office = fleet.office;
  Device& gpu = fleet.enrol(1);
  testing::KeyRing ring{office.world.random()};
  Authority authority{{office.records.get(), &office.archive, office.publisher.get(),
                       office.renewals.get(), &office.clock, &office.world.random(),
                       office.world.encoded_charter(), &ring}};
};

TEST_F(MeteringTest, EarlierWorkSilenceAndRestartsLeaveNoSpikes) {
  work(hours(9));
  attest(gpu);
  EXPECT_TRUE(usage()["history"][0]["intervals"].empty());
  for (const int span : {60, 1, 600, 7}) {
    work(minutes(span));
    ASSERT_TRUE(gpu.reboot());
    attest(gpu);
    collect();
  }
  expect_steady(0, 1, 179);
  expect_steady(2, 1, 10);
}

TEST_F(MeteringTest, LateRecordsCountForTheTimeOfTheWork) {
  attest(gpu);
  gpu.live(hours(2));
  attest(gpu);
  gpu.live(minutes(1));
  record(gpu, minutes(121));
  gpu.wait(seconds(40));
  attest(gpu);
  expect_steady(0, 1, 119);
}

TEST_F(MeteringTest, TheHistoryWaitsForAGpuUntilItIsOutOfContact) {
  Device& other = fleet.enrol(2);
  attest(gpu);
  attest(other);
  work(minutes(30));
  record(other, minutes(30));
  attest(other);
  work(minutes(50));
  attest(gpu);
  expect_steady(0, 2, 29);
  work(minutes(30));
  attest(gpu);
  EXPECT_EQ(usage()["history"][0]["intervals"].back()["gpu_ms"], 60'000);
}

TEST_F(MeteringTest, ImpossibleEnergyIsLeftOut) {
  attest(gpu);
  gpu.live(hours(1));
  record(gpu, hours(1), 1'000'000);
  attest(gpu);
  work(hours(1));
  attest(gpu);
  expect_steady(0, 1, 59);
}

TEST_F(MeteringTest, TheAllowanceIsTheGovernorsThroughRenewalsAndAnOverdraft) {
  renew();
  work(hours(71));
  attest(gpu);
  EXPECT_TRUE(usage()["items"].empty());
  gpu.live(hours(2));
  expect_governors_count();
  for (const int span : {2, 3, 7, 1}) {
    work(hours(span));
    expect_governors_count();
    work(minutes(10));
    renew();
    expect_governors_count();
  }
  EXPECT_TRUE(gpu.governor().state().lease.is_used_up());
}

TEST_F(MeteringTest, LimitsThatBeganOutOfContactGiveAnUpperBound) {
  renew();
  attest(gpu);
  work(hours(1));
  gpu.live(hours(72));
  work(hours(1));
  attest(gpu);
  const nlohmann::json item = usage()["items"].at(0);
  EXPECT_EQ(item["is_upper_bound"], true);
  EXPECT_EQ(item["used_teraops"], std::to_string(2 * gpu.governor().state().lease.used.value));
}

TEST_F(MeteringTest, AfterMissedLicencesTheShareIsUnknownAndThenAnUpperBound) {
  renew();
  gpu.live(hours(73));
  renew();
  attest(gpu);
  EXPECT_TRUE(usage()["items"].empty());
  work(hours(6));
  renew();
  attest(gpu);
  work(minutes(1));
  attest(gpu);
  const nlohmann::json item = usage()["items"].at(0);
  EXPECT_EQ(item["is_upper_bound"], true);
  EXPECT_EQ(item["used_teraops"], "2400");
  EXPECT_LT(std::stoull(item["allowance_teraops"].get<std::string>()),
            gpu.governor().state().lease.allowance.value);
}

}  // namespace
}  // namespace daymark::authority::metering
