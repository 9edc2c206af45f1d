// The error constants of compute.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/compute.def"
#include "daymark/base/declare_errors.inc"
