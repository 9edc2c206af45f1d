// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::dossier::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/dossier/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::dossier::phrase
