// The error constants of stocktakes with the audit image.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/audit_image.def"
#include "daymark/base/declare_errors.inc"
