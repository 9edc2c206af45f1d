// Error constants for the checks before a job or a Kubernetes workload starts.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/admission.def"
#include "daymark/base/declare_errors.inc"
