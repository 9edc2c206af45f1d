// The translations in phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::cli::dossier_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "audit/dossier_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::cli::dossier_phrase
