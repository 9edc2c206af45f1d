// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::authority::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/authority/health/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::authority::phrase
