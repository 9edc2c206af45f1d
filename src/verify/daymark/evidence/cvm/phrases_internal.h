// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::evidence::cvm::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/evidence/cvm/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::evidence::cvm::phrase
