#include "fleet/store.h"

#include <cstdlib>

#include "daymark/base/errors.h"

namespace daymark::cli {

void add_store_options(CLI::App& command, std::string& folder, std::string& store) {
  command.add_option("--dir", folder,
                     "The authority's directory, which contains its database, log and credentials");
  command.add_option(
      "--store", store,
      "The authority's PostgreSQL database, as postgres://USER@HOST/NAME. If --dir is also given, "
      "the one that contains the fleet is used. If neither is given, DAYMARK_STORE is used");
}

Outcome<std::string> store_to_use(const std::string& folder, const std::string& store) {
  if (!folder.empty() || !store.empty()) return store;
  const char* const named = ::secure_getenv("DAYMARK_STORE");
  if (named != nullptr && *named != '\0') return named;
  return refuse(errc::usage_wrong, "--dir",
                "Specify the authority's directory with --dir, or its database with --store.");
}

}  // namespace daymark::cli
