#include "twin/limits.h"

#include "twin/cluster_limit.h"
#include "twin/link_limit.h"

namespace daymark::cli {

void add_twin_limits(CLI::App& family, Session& session) {
  add_link_limit(family, session);
  add_cluster_limit(family, session);
}

}  // namespace daymark::cli
