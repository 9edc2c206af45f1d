// Splits a PostgreSQL URL that lists several hosts into one set of libpq parameters for each host.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/store/postgres_url.h"

namespace daymark::store::internal {

/// libpq's connection parameters by keyword. They may contain a password.
using ConnectionParameters = std::map<std::string, std::string>;

/// Returns the URL's parameters once for each of its hosts, in order. If the lists of hosts,
/// addresses and ports do not match, it returns them once and unchanged, so that libpq reports
/// that.
[[nodiscard]] std::vector<ConnectionParameters> parameters_by_host(const PostgresUrl& url);

}  // namespace daymark::store::internal
