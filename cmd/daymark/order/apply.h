// daymark order apply: gives a signed resume order to this machine's GPUs without the authority.
#pragma once

#include "common/session.h"

namespace daymark::cli {}  // namespace daymark::cli
