// The translations in phrases.def and reply_phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::dossier::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/dossier/phrases.def"
#include "daymark/dossier/reply_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::dossier::phrase
