// Data sizes for collective operations.
#pragma once

#include <string>
#include <vector>

#include "daymark/model/collective/collective.h"

namespace daymark::collective {

/// Parses a size such as "1GiB", "8 MB" or "1e9". Errors: errc::usage_wrong unless it is between
/// 1 byte and 1024 TiB.
[[nodiscard]] Outcome<double> parse_size(const std::string& text);

struct SizedTime {
  double bytes = 0;
  CollectiveTime time;
};

/// Estimates the operation for every power of two from 1 KiB to 16 GiB, ignoring `what.bytes`.
/// Errors: those of time_of().
[[nodiscard]] Outcome<std::vector<SizedTime>> times_of_all_sizes(const fabric::Fabric& fabric,
                                                                 Collective what);

}  // namespace daymark::collective
