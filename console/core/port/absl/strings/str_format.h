// S2 formats only texts that Daymark never reads, such as those of its errors, so they stay empty.
#pragma once

#include <string>

#include "absl/strings/string_view.h"

namespace absl {

template <class...>
using FormatSpec = string_view;

std::string StrFormat(const auto&...) {
  return {};
}

void StrAppendFormat(const auto&...) {}

}  // namespace absl
