// The error constants of threats.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/threats.def"
#include "daymark/base/declare_errors.inc"
