// The fallback for hosts without eBPF. It polls the kernel's TCP sockets and adds up the bytes that
// their peers acknowledged. It misses much traffic, and the record says so. This needs Linux 4.2 or
// later.
#pragma once

#include <memory>

#include "daymark/audit/egress/source.h"

namespace daymark::egress {

/// Traffic sent before this call is not counted. Errors: errc::egress_tables.
[[nodiscard]] Outcome<std::unique_ptr<Source>> open_table_source();

}  // namespace daymark::egress
