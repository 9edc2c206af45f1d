// daymark evidence compare: finds GPUs whose signed firmware measurements differ from the others'.
#pragma once

#include "common/session.h"

namespace daymark::cli {}  // namespace daymark::cli
