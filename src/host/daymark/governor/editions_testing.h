// The same tests of a chip under a charter of each edition. Tests only.
//
//   class SomeTest : public EditionsTest {…};
//   INSTANTIATE_TEST_SUITE_P(Editions, SomeTest, editions(), edition_name);
#pragma once

#include <gtest/gtest.h>

#include "daymark/governor/governor_testing.h"

namespace daymark::governor::testing {

class EditionsTest : public ::testing::TestWithParam<order::Edition> {
 protected:
  World world{1, GetParam()};
  Device device{world};

  [[nodiscard]] static bool is_second() { return GetParam() >= order::Edition::second; }

  [[nodiscard]] static bool is_third() { return GetParam() >= order::Edition::third; }

  /// The state of a chip whose stop `observe` has waived (PROTOCOL §14.3).
  [[nodiscard]] static Standing waived() {
    return is_third() ? Standing::grace : Standing::observing;
  }

  [[nodiscard]] const State& state() { return device.governor().state(); }
};

[[nodiscard]] inline auto editions() {
  return ::testing::Values(order::Edition::first, order::Edition::second, order::Edition::third);
}

[[nodiscard]] inline auto editions_before_third() {
  return ::testing::Values(order::Edition::first, order::Edition::second);
}

[[nodiscard]] inline std::string edition_name(
    const ::testing::TestParamInfo<order::Edition>& info) {
  constexpr std::array names{"First", "Second", "Third"};
  return names.at(static_cast<std::size_t>(info.param) - 1);
}

}  // namespace daymark::governor::testing
