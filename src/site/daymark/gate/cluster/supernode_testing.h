// A test fixture of GPUs on one fabric, each running the real governor core in this process. By
// default it models a CloudMatrix384: 384 GPUs with a cluster limit of 384. Link
// daymark_governor_testing.
//
//   Supernode machine;  // Takes a few seconds.
//   open_with_chips(client, {.job = "llm", .chips = 384}, 384, machine.clients());
#pragma once

#include <memory>
#include <vector>

#include <gtest/gtest.h>

#include "daymark/governor/governor_testing.h"

namespace daymark::cluster::testing {

/// The number of Ascend 910C chips in Huawei's CloudMatrix384.
inline constexpr std::uint32_t cloud_matrix_chips = 384;

/// All GPUs start with a licence that is in force.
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

  /// Ordered by GPU number.
  [[nodiscard]] const std::vector<governor::Client*>& clients() const { return clients_; }

  [[nodiscard]] governor::testing::Device& device(std::size_t i) { return *devices_.at(i); }

  [[nodiscard]] UnixMillis now() const { return world_.now; }

  /// Gives every GPU a licence with this cluster limit, and advances their shared clock past the
  /// notice period.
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
