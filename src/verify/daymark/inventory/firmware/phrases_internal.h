// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::measurements::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/inventory/firmware/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::measurements::phrase
