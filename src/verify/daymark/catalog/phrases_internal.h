// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::catalog::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/catalog/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::catalog::phrase
