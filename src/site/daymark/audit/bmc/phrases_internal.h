// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::bmc::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/audit/bmc/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::bmc::phrase
