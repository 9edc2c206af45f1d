// How long a collective takes by flows over a network with the losses of real ones.
#pragma once

#include "daymark/model/collective/collective.h"
#include "daymark/model/collective/losses.h"

namespace daymark::collective {

inline constexpr double s_per_us = 1e-6;

/// The quickest way, or the one that is asked for. Errors: errc::collective_wish,
/// errc::collective_algorithm.
[[nodiscard]] Outcome<CollectiveTime> time_with(const fabric::Fabric& fabric,
                                                const Collective& collective, const Losses& losses);

/// What nccl-tests multiply bytes a second with, so that links of one speed give one figure.
[[nodiscard]] double bus_factor(Operation operation, double ranks);

/// Of a port's rate, what is left for data.
[[nodiscard]] double port_share(double gb_per_s, const Losses& losses);

}  // namespace daymark::collective
