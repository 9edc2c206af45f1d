// The rows of powers.h in words.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/text_table.h"
#include "daymark/order/charter/powers.h"
#include "daymark/order/phrases_internal.h"

namespace daymark::order {

namespace {

struct PlightWords {
  std::string_view name;
  Phrase phrase;
};

/// In the order of Plight.
constexpr std::array<PlightWords, 11> plight_words = {{{"unlicensed", phrase::plight_unlicensed},
                                                       {"unlogged", phrase::plight_unlogged},
                                                       {"untimed", phrase::plight_untimed},
                                                       {"sunset", phrase::plight_sunset},
                                                       {"restricted", phrase::plight_restricted},
                                                       {"released", phrase::plight_released},
                                                       {"false_time", phrase::plight_false_time},
                                                       {"unmirrored", phrase::plight_unmirrored},
                                                       {"unamended", phrase::plight_unamended},
                                                       {"narrowed", phrase::plight_narrowed},
                                                       {"resumed", phrase::plight_resumed}}};

constexpr std::array<std::pair<std::string_view, Phrase>, 9> deed_words = {
    {{"owner", phrase::role_owner},
     {"maker", phrase::role_maker},
     {"regulator", phrase::role_regulator},
     {"authority", phrase::role_authority},
     {"auditor", phrase::role_auditor},
     {"log", phrase::helper_log},
     {"witness", phrase::helper_witness},
     {"mirror", phrase::helper_mirror},
     {"beacon", phrase::helper_beacon}}};

const PlightWords& words_of(Plight plight) {
  return plight_words.at(static_cast<std::size_t>(plight));
}

/// Returns "regulator-a (regulator, witness)", or only the name if it equals the role.
std::string title_of(const Power& power, Language language) {
  std::string deeds;
  for (const std::string_view deed : power.does) {
    const auto* const known =
        std::ranges::find(deed_words, deed, [](auto& row) { return row.first; });
    if (known == deed_words.end()) continue;
    deeds += deeds.empty() ? "" : ", ";
    deeds += known->second.in(language);
  }
  return deeds.empty() || deeds == power.who ? power.who : fmt::format("{} ({})", power.who, deeds);
}

std::string cell_of(const std::vector<Effect>& effects, Language language) {
  std::string out;
  for (const Effect& effect : effects) {
    out += out.empty() ? "" : "; ";
    out += effect_words(effect, language);
  }
  return out.empty() ? std::string(phrase::nothing.in(language)) : out;
}

}  // namespace

std::string_view name_of(Plight plight) {
  return words_of(plight).name;
}

std::string effect_words(const Effect& effect, Language language) {
  const std::string after = internal::span_words(effect.after.value_or(Millis{}), language);
  const std::string out =
      words_of(effect.plight).phrase.format(language, after, name_of(effect.kind));
  return effect.stands_alone ? phrase::stands_alone.format(language, out) : out;
}

std::string print_powers(const std::vector<Power>& powers, Language language) {
  const auto head = [&](const Phrase& phrase) { return std::string(phrase.in(language)); };
  TextTable table({}, {.indent = 2});
  table.add_row(
      {head(phrase::column_who), head(phrase::column_silent), head(phrase::column_wrong)});
  for (const Power& power : powers) {
    table.add_row({title_of(power, language), cell_of(power.silent, language),
                   cell_of(power.wrong, language)});
  }
  return head(phrase::table_title) + "\n" + table.str();
}

}  // namespace daymark::order
