// Error constants for installations.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/installation.def"
#include "daymark/base/declare_errors.inc"
