// The flow simulation behind time_of(), with the overhead constants as a parameter.
#pragma once

#include "daymark/model/collective/collective.h"
#include "daymark/model/collective/losses.h"

namespace daymark::collective {

inline constexpr double s_per_us = 1e-6;

/// Uses the requested algorithm, or else the fastest. Errors: errc::collective_wish,
/// errc::collective_algorithm.
[[nodiscard]] Outcome<CollectiveTime> time_with(const fabric::Fabric& fabric,
                                                const Collective& collective, const Losses& losses);

/// The factor by which nccl-tests converts throughput to bus bandwidth, which can be compared with
/// the speed of the links.
[[nodiscard]] double bus_factor(Operation operation, double ranks);

/// Returns the fraction of a port's rate that carries data.
[[nodiscard]] double port_share(double gb_per_s, const Losses& losses);

/// The text of data/catalog/losses.csv, which is built into the library.
[[nodiscard]] std::string_view losses_table();

}  // namespace daymark::collective
