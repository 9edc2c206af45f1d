// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::inspection::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/audit/inspection/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::inspection::phrase
