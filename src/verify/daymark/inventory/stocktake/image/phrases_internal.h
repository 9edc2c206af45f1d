// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::stocktake::image_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/inventory/stocktake/image/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::stocktake::image_phrase
