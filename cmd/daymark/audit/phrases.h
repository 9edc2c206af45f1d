// The translations in phrases.def, as constants. The console uses them too.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::cli::stocktake_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "audit/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::cli::stocktake_phrase
