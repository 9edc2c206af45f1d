// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::installation::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/node/installation/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::installation::phrase
