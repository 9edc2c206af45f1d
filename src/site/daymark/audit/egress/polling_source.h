// For hosts whose kernel takes no programs: looks at the kernel's TCP sockets now and then, and
// adds up what their peers acknowledged. Misses much, and says so. Linux 4.2 and later.
#pragma once

#include <memory>

#include "daymark/audit/egress/source.h"

namespace daymark::egress {

/// What was sent before is not counted. Errors: errc::egress_tables.
[[nodiscard]] Outcome<std::unique_ptr<Source>> open_table_source();

}  // namespace daymark::egress
