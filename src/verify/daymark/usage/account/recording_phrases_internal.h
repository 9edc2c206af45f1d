// The translations in recording_phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::usage::recording_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/usage/account/recording_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::usage::recording_phrase
