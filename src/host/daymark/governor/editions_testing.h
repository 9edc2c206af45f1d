// The same tests of a chip under a charter of either edition. Tests only.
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

  [[nodiscard]] const State& state() { return device.governor().state(); }
};

[[nodiscard]] inline auto editions() {
  return ::testing::Values(order::Edition::first, order::Edition::second);
}

[[nodiscard]] inline std::string edition_name(
    const ::testing::TestParamInfo<order::Edition>& info) {
  return info.param == order::Edition::first ? "First" : "Second";
}

}  // namespace daymark::governor::testing
