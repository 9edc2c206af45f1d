#include <array>

#include "daymark/catalog/phrasebook.h"
#include "daymark/catalog/phrases_internal.h"

namespace daymark::catalog {

namespace {

constexpr auto catalog_table = std::to_array<Phrase>({
#define DAYMARK_PHRASE(name, english, simplified, traditional) phrase::name,
#include "daymark/catalog/phrases.def"
#undef DAYMARK_PHRASE
});

}  // namespace

Phrasebook catalog_phrases(Language language) {
  return {catalog_table, language};
}

std::string notes_hint(const Phrasebook& say, std::string_view command) {
  if (say.is_english()) return {};
  return say(phrase::notes_in_english, "daymark gpu catalog " + std::string(command));
}

}  // namespace daymark::catalog
