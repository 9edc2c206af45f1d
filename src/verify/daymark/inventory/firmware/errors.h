// The error constants of firmware comparisons.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/measurements.def"
#include "daymark/base/declare_errors.inc"
