// Error constants for the audit of model servers.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/serving.def"
#include "daymark/base/declare_errors.inc"
