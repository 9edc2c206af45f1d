// The error constants of records of what left a machine, which recorder and readers share.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/egress.def"
#include "daymark/base/declare_errors.inc"
