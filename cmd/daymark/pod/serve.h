// daymark pod serve, pod use: the register of a site's pods, and which one this machine asks.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_pod_serve(CLI::App& family, Session& session);

}  // namespace daymark::cli
