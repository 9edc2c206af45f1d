// The error constants of twin.
#pragma once

#include "daymark/base/error.h"

#define DAYMARK_ERRORS_FILE "daymark/base/errors/twin.def"
#include "daymark/base/declare_errors.inc"
