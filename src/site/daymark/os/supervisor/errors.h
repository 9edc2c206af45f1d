// Error constants for the supervisor.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/supervisor.def"
#include "daymark/base/declare_errors.inc"
