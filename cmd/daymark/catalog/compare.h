// daymark catalog compare: systems side by side.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_catalog_compare(CLI::App& family, Session& session);

}  // namespace daymark::cli
