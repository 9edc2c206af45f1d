#include <array>

#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/phrases_internal.h"

namespace daymark::order::internal {

namespace {

constexpr std::size_t sets_shown = 12;

struct Unit {
  std::int64_t seconds = 0;
  const Phrase name;
};

constexpr std::array<Unit, 4> units = {{{86'400, phrase::unit_days},
                                        {3600, phrase::unit_hours},
                                        {60, phrase::unit_minutes},
                                        {1, phrase::unit_seconds}}};

}  // namespace

std::string span_words(Millis span, Language language) {
  constexpr std::int64_t millis_per_second = 1000;
  std::int64_t rest = span.value / millis_per_second;
  std::string out = rest < 0 ? "-" : "";
  if (rest < 0) rest = -rest;
  int shown = 0;
  for (const Unit& unit : units) {
    const std::int64_t count = rest / unit.seconds;
    const bool last_resort = unit.seconds == 1 && shown == 0;
    if ((count == 0 && !last_resort) || shown == 2) continue;
    out += fmt::format("{}{} {}", shown > 0 ? " " : "", count, unit.name.in(language));
    rest -= count * unit.seconds;
    ++shown;
  }
  return out;
}

std::string_view deed_of(OrderKind kind, Language language) {
  constexpr std::array deeds{phrase::does_enrol,    phrase::does_license, phrase::does_policy,
                             phrase::does_firmware, phrase::does_suspend, phrase::does_resume,
                             phrase::does_transfer, phrase::does_amend,   phrase::does_release};
  static_assert(deeds.size() == order_kind_count);
  return deeds.at(static_cast<std::size_t>(kind) - 1).in(language);
}

std::string sets_text(const Charter& charter, OrderKind kind, Language language) {
  return sets_text(charter, minimal_signers(charter, kind), language);
}

std::string sets_text(const Charter& charter, std::span<const tlog::MemberSet> sets,
                      Language language) {
  if (sets.empty()) return std::string(phrase::nobody.in(language));
  std::string out;
  for (std::size_t i = 0; i < sets.size() && i < sets_shown; ++i) {
    if (i > 0) out += phrase::joined_by_or.in(language);
    out += names_of(charter, sets[i]);
  }
  if (sets.size() > sets_shown) out += phrase::and_more.format(language, sets.size() - sets_shown);
  return out;
}

}  // namespace daymark::order::internal
