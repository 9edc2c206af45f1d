// The error constants of supernode.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/supernode.def"
#include "daymark/base/declare_errors.inc"
