// Error constants for queries to BMCs.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/redfish.def"
#include "daymark/base/declare_errors.inc"
