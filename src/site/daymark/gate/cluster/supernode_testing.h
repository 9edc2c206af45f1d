// Chips that one network joins, each with the governor's real core, in one process: CloudMatrix384
// is 384 of them under licences for clusters of 384. Tests only; link daymark_governor_testing.
//
//   Supernode machine;                       // some seconds
//   open_with_chips(pods, {.job = "llm", .chips = 384}, 384, machine.clients());
#pragma once

#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/governor/governor_testing.h"

namespace daymark::cluster::testing {

/// Huawei's CloudMatrix384 has so many Ascend 910C in one network.
inline constexpr std::uint32_t cloud_matrix_chips = 384;

/// All chips are licensed, and their terms in force.
class Supernode {
 public:
  explicit Supernode(std::uint32_t chips = cloud_matrix_chips,
                     std::uint32_t cluster = cloud_matrix_chips)
      : world_(1, order::Edition::second) {
    for (std::uint32_t i = 0; i < chips; ++i) {
      devices_.push_back(std::make_unique<governor::testing::Device>(world_, i + 1));
      clients_.push_back(&devices_.back()->client());
      devices_.back()->enrol();
    }
    license(cluster);
  }

  /// In the order of the chips' numbers.
  [[nodiscard]] const std::vector<governor::Client*>& clients() const { return clients_; }

  [[nodiscard]] governor::testing::Device& device(std::size_t i) { return *devices_.at(i); }

  [[nodiscard]] UnixMillis now() const { return world_.now; }

  /// Gives all chips licences of these terms, and lets their notice pass: it is one time for all.
  void license(std::uint32_t cluster) {
    governor::testing::Terms terms;
    terms.cluster_max = cluster;
    terms.length = days(7);
    grant(terms);
    const Millis notice = world_.charter().bounds.notice + minutes(1);
    world_.now = world_.now + notice;
    for (const auto& device : devices_) {
      device->tick = device->tick + notice;
      device->range();
    }
    grant(terms);
  }

 private:
  void grant(const governor::testing::Terms& terms) {
    for (const auto& device : devices_) {
      const auto granted = device->try_license(terms);
      ASSERT_EQ(governor::testing::verdict(granted), "ok");
    }
  }

  governor::testing::World world_;
  std::vector<std::unique_ptr<governor::testing::Device>> devices_;
  std::vector<governor::Client*> clients_;
};

}  // namespace daymark::cluster::testing
