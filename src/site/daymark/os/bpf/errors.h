// Error constants for eBPF.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/bpf.def"
#include "daymark/base/declare_errors.inc"
