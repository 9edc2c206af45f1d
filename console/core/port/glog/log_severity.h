// See logging.h.
#pragma once

namespace google {

constexpr bool DEBUG_MODE = false;

}  // namespace google
