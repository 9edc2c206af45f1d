// Error constants for a host's answer to an inventory audit.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/inspection.def"
#include "daymark/base/declare_errors.inc"
