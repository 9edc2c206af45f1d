// Error constants for egress records, shared by the recorder and the verifier.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/egress.def"
#include "daymark/base/declare_errors.inc"
