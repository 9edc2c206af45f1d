// daymark fleet: imports inventory lists and compares them with the authority's records.
#include "common/commands.h"
#include "common/home.h"

#include "daymark/node/installation/directory.h"

namespace daymark::cli {

census::FleetStore fleet_store() {
  return census::FleetStore(installation::Directory(home_folder()).part("fleet"));
}

void add_fleet(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "fleet", "Import inventory lists and check which GPUs in the fleet are present");
  family->require_subcommand(1);
  add_fleet_import(*family, session);
  add_fleet_census(*family, session);
  add_fleet_return(*family, session);
  add_fleet_timing(*family, session);
}

}  // namespace daymark::cli
