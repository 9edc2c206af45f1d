// The translations in telemetry_phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::usage::telemetry_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/usage/telemetry/telemetry_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::usage::telemetry_phrase
