// One of several authorities that serve a fleet from one database (docs/guides/postgresql.md).
#pragma once

#include <memory>

#include "daymark/authority/service.h"
#include "daymark/store/postgres_url.h"

namespace daymark::authority::postgres {

/// Makes the schema where it is missing. From Service::begin on it takes part in the lease, and
/// frees it when it is destroyed. Errors: those of open_home, errc::checkpoint_unsigned where the
/// database holds the log of another key.
[[nodiscard]] Outcome<std::unique_ptr<Service>> open_replica(const store::PostgresUrl& url,
                                                             const ServiceParts& parts);

}  // namespace daymark::authority::postgres
