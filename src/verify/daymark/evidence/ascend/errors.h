// The error constants of Ascend attestation.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/ascend.def"
#include "daymark/base/declare_errors.inc"
