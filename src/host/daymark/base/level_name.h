#pragma once

#include <string>

#include "daymark/base/level.h"

namespace daymark {

/// "L0" to "L4", as verdicts show a level in text and JSON.
[[nodiscard]] inline std::string level_name(Level level) {
  return {'L', static_cast<char>('0' + static_cast<int>(level))};
}

}  // namespace daymark
