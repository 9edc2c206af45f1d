// A test helper that looks up a value in an estimate.
#pragma once

#include <algorithm>
#include <stdexcept>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

/// Throws if the estimate failed or has no such value.
[[nodiscard]] inline EstimatedValue figure(const Outcome<Estimate>& answer, std::string_view name) {
  if (!answer) throw std::runtime_error(answer.error().subject + ": " + answer.error().detail);
  const auto found = std::ranges::find(answer->figures, name, &EstimatedValue::name);
  if (found == answer->figures.end()) throw std::runtime_error("no figure " + std::string(name));
  return *found;
}

}  // namespace daymark::impact
