// The error constants of impact.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/impact.def"
#include "daymark/base/declare_errors.inc"
