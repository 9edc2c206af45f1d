// The error constants of the cluster quota service.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/pod.def"
#include "daymark/base/declare_errors.inc"
