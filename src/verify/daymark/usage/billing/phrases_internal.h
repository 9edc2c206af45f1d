// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::billing::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/usage/billing/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::billing::phrase
