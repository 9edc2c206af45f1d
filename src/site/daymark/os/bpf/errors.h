// The error constants of bpf.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/bpf.def"
#include "daymark/base/declare_errors.inc"
