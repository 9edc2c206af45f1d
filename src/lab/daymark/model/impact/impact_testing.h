// What tests of questions share: a figure of an answer by its name.
#pragma once

#include <algorithm>
#include <stdexcept>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

/// Throws where there is none.
[[nodiscard]] inline Quantity figure(const Outcome<Estimate>& answer, std::string_view name) {
  if (!answer) throw std::runtime_error(answer.error().subject + ": " + answer.error().detail);
  const auto found = std::ranges::find(answer->figures, name, &Quantity::name);
  if (found == answer->figures.end()) throw std::runtime_error("no figure " + std::string(name));
  return *found;
}

}  // namespace daymark::impact
