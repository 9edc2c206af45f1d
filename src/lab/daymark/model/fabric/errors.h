// The error constants of fabric.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/fabric.def"
#include "daymark/base/declare_errors.inc"
