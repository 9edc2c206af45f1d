// The error constants of collective.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/collective.def"
#include "daymark/base/declare_errors.inc"
