// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::report::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/report/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::report::phrase
