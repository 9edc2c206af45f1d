// The translations in phrases.def as constants, and helpers that build on them.
#pragma once

#include <span>
#include <string>

#include "daymark/base/phrase.h"
#include "daymark/base/units.h"
#include "daymark/order/charter.h"

namespace daymark::order::phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/order/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace daymark::order::phrase

namespace daymark::order::internal {

/// Formats a duration with at most two units, such as "3 d 2 h".
[[nodiscard]] std::string span_words(Millis span, Language language);

/// What an order of this kind does.
[[nodiscard]] std::string_view deed_of(OrderKind kind, Language language);

/// Lists the groups that can sign an order, such as "owner + regulator-a; or maker + owner". After
/// 12 groups it gives the number of the remaining ones.
[[nodiscard]] std::string sets_text(const Charter& charter, OrderKind kind, Language language);
[[nodiscard]] std::string sets_text(const Charter& charter, std::span<const tlog::MemberSet> sets,
                                    Language language);

}  // namespace daymark::order::internal
