// The error constants of throughput.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/throughput.def"
#include "daymark/base/declare_errors.inc"
