// Error constants for `gate enforce`.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/permits.def"
#include "daymark/base/declare_errors.inc"
