// What `daymark audit census` shares with `audit import` and `simulate alarms`.
#pragma once

#include "common/session.h"

#include "daymark/inventory/census/failure_rate.h"
#include "daymark/inventory/census/fleet_store.h"

namespace daymark::cli {

/// The imported lists and the saved censuses of the default installation.
[[nodiscard]] census::FleetStore fleet_store();

void add_yearly_failures_option(CLI::App& command, double& yearly_percent);

/// Returns the rate in data/fleet/failures.csv if `yearly_percent` is 0.
[[nodiscard]] Outcome<census::FailureRate> failure_rate_of(double yearly_percent);

}  // namespace daymark::cli
