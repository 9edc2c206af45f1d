// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::supernode::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/sim/supernode/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::supernode::phrase
