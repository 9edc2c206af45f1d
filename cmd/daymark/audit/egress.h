// daymark audit egress and daymark verify egress: record and verify outbound traffic.
#pragma once

#include "common/session.h"

namespace daymark::cli {}  // namespace daymark::cli
