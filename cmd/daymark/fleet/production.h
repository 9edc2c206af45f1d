// daymark up production: turns a trial into a production fleet with one amendment.
#pragma once

#include "common/session.h"

namespace daymark::cli {}  // namespace daymark::cli
