// Collects the problems that a running authority knows of.
#pragma once

#include "daymark/authority/authority.h"
#include "daymark/authority/health/problems.h"

namespace daymark::authority {

/// Hosts and monitors get no details, because these can name any GPU of the fleet. Hosts do not get
/// the time of the last backup either.
enum class Audience { operators, monitors, hosts };

/// A draft that has waited this long for signatures is a problem.
inline constexpr Millis batch_patience = hours(1);

/// The caller holds the authority's lock.
[[nodiscard]] Outcome<ProblemReport> find_problems(Authority& authority, Audience audience);

}  // namespace daymark::authority
