// daymark twin link-limit|cluster-limit: what a limit costs a job.

#include "twin/subcommands.h"

namespace daymark::cli {

void add_twin_limits(CLI::App& family, Session& session) {
  add_link_limit(family, session);
  add_cluster_limit(family, session);
}

}  // namespace daymark::cli
