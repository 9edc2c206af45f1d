// The error constants of encoding.h.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/encoding.def"
#include "daymark/base/declare_errors.inc"
