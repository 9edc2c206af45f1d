// daymark evidence fetch: downloads the collateral that `verify evidence` needs.
#pragma once

#include "common/session.h"

namespace daymark::cli {}  // namespace daymark::cli
