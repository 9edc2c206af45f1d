// The error constants of pod.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/pod.def"
#include "daymark/base/declare_errors.inc"
