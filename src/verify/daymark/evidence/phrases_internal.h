// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::evidence::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/evidence/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::evidence::phrase
