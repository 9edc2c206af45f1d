// Error constants for the kernel gate.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/enforce.def"
#include "daymark/base/declare_errors.inc"
