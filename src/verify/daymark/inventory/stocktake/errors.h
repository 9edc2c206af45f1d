// The error constants of stocktake.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/stocktake.def"
#include "daymark/base/declare_errors.inc"
