// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::census::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/inventory/census/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::census::phrase
