// The translations in accounting_phrases.def, as constants.
#pragma once

#include "daymark/base/phrase.h"

namespace daymark::usage::accounting_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/usage/reconcile/accounting_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::usage::accounting_phrase
