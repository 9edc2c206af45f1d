// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::bundle::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/bundle/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::bundle::phrase
