// The error constants of confidential VMs.
#pragma once

#include "daymark/evidence/errors.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/cvm.def"
#include "daymark/base/declare_errors.inc"
