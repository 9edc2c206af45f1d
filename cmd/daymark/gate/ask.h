// daymark gate ask and daymark gate levels.
#pragma once

#include "common/session.h"

namespace daymark::cli {}  // namespace daymark::cli
