// The error constants for reconciling usage with other accounting, and for usage proofs.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/accounting.def"
#include "daymark/base/declare_errors.inc"
