// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::cli::verify_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "verify/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::cli::verify_phrase
