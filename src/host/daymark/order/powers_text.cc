// The rows of powers.h in words.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/text_table.h"
#include "daymark/order/phrases_internal.h"
#include "daymark/order/powers.h"

namespace daymark::order {

namespace {

using internal::Phrase;
using internal::say;

struct PlightWords {
  std::string_view name;
  Phrase phrase;
};

/// In the order of Plight.
constexpr std::array<PlightWords, 11> plight_words = {{{"unlicensed", Phrase::plight_unlicensed},
                                                       {"unlogged", Phrase::plight_unlogged},
                                                       {"untimed", Phrase::plight_untimed},
                                                       {"sunset", Phrase::plight_sunset},
                                                       {"restricted", Phrase::plight_restricted},
                                                       {"released", Phrase::plight_released},
                                                       {"false_time", Phrase::plight_false_time},
                                                       {"unmirrored", Phrase::plight_unmirrored},
                                                       {"unamended", Phrase::plight_unamended},
                                                       {"narrowed", Phrase::plight_narrowed},
                                                       {"resumed", Phrase::plight_resumed}}};

constexpr std::array<std::pair<std::string_view, Phrase>, 9> deed_words = {
    {{"owner", Phrase::role_owner},
     {"maker", Phrase::role_maker},
     {"regulator", Phrase::role_regulator},
     {"authority", Phrase::role_authority},
     {"auditor", Phrase::role_auditor},
     {"log", Phrase::helper_log},
     {"witness", Phrase::helper_witness},
     {"mirror", Phrase::helper_mirror},
     {"beacon", Phrase::helper_beacon}}};

const PlightWords& words_of(Plight plight) {
  return plight_words.at(static_cast<std::size_t>(plight));
}

/// "regulator-a (regulator, witness)"; a name that says it already stands alone.
std::string title_of(const Power& power, Language language) {
  std::string deeds;
  for (const std::string_view deed : power.does) {
    const auto* const known =
        std::ranges::find(deed_words, deed, [](auto& row) { return row.first; });
    if (known == deed_words.end()) continue;
    deeds += deeds.empty() ? "" : ", ";
    deeds += internal::text_of(known->second, language);
  }
  return deeds.empty() || deeds == power.who ? power.who : fmt::format("{} ({})", power.who, deeds);
}

std::string cell_of(const std::vector<Effect>& effects, Language language) {
  std::string out;
  for (const Effect& effect : effects) {
    out += out.empty() ? "" : "; ";
    out += effect_words(effect, language);
  }
  return out.empty() ? std::string(internal::text_of(Phrase::nothing, language)) : out;
}

}  // namespace

std::string_view name_of(Plight plight) {
  return words_of(plight).name;
}

std::string effect_words(const Effect& effect, Language language) {
  const std::string after = internal::span_words(effect.after.value_or(Millis{}), language);
  const std::string out =
      say(language, words_of(effect.plight).phrase, after, name_of(effect.kind));
  return effect.stands_alone ? say(language, Phrase::stands_alone, out) : out;
}

std::string print_powers(const std::vector<Power>& powers, Language language) {
  const auto head = [&](Phrase phrase) { return std::string(internal::text_of(phrase, language)); };
  TextTable table({}, {.indent = 2});
  table.add_row(
      {head(Phrase::column_who), head(Phrase::column_silent), head(Phrase::column_wrong)});
  for (const Power& power : powers) {
    table.add_row({title_of(power, language), cell_of(power.silent, language),
                   cell_of(power.wrong, language)});
  }
  return head(Phrase::table_title) + "\n" + table.str();
}

}  // namespace daymark::order
