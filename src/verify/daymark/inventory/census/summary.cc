#include <algorithm>

#include "daymark/inventory/census/phrases_internal.h"
#include "daymark/inventory/census/summary_internal.h"

namespace daymark::census::internal {

namespace {

using evidence::Basis;
using evidence::Source;

Basis basis_of_chip(const CountedChip& chip, const Census& census) {
  const UnixMillis heard = chip.heard.value_or(UnixMillis{});
  const Basis attested = Basis::reported(Source::authority, Level::host_signed, heard)
                             .judged_at(census.at, census.within);
  if (chip.is_twice) {
    // Only signed statements can contradict each other, and lists are unsigned.
    return chip.chip.empty() ? Basis::not_shown() : Basis::contradicted(Source::authority, {});
  }
  if (chip.standing == CensusStatus::shown)
    return Basis::reported(Source::host, Level::declared, {});
  return chip.standing == CensusStatus::attested ? attested : Basis::not_shown();
}

}  // namespace

Basis basis_of(const Census& census) {
  const auto named =
      static_cast<std::size_t>(std::ranges::count_if(census.chips, &CountedChip::is_listed));
  // A list may count GPUs without naming them. Enrolled GPUs that are in no list may be those.
  const std::size_t listed = std::max(named, census.figure("exported").count);
  const auto unlisted = census.chips.size() - named;
  Basis out = Basis::not_shown().repeated(listed - named - std::min(listed - named, unlisted));
  for (const CountedChip& chip : census.chips)
    if (chip.standing != CensusStatus::away) out += basis_of_chip(chip, census);
  return out;
}

std::string summary_of(const Census& census, Language language) {
  const std::string what =
      phrase::presence_as_of.format(language, evidence::minute_in_words(census.at));
  const std::string out =
      describe(basis_of(census), what, language) + evidence::full_stop(language);
  const auto after = std::ranges::count_if(census.chips, [&](const CountedChip& chip) {
    return chip.standing == CensusStatus::attested && chip.heard > census.at;
  });
  return after == 0 ? out : out + phrase::later_attestations.format(language, after);
}

}  // namespace daymark::census::internal
