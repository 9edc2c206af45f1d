// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::base_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/base/input/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::base_phrase
