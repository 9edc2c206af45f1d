#include <algorithm>

#include "daymark/evidence/device_history.h"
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
  if (chip.is_torn) return Basis::contradicted(Source::authority, {});
  // Lists and serials are unsigned, and a GPU that is moved or installed again can appear twice.
  if (chip.is_twice)
    return Basis::differs(chip.chip.empty() ? Source::host : Source::authority, {});
  if (chip.standing == CensusStatus::shown)
    return Basis::reported(Source::host, Level::declared, {});
  return chip.standing == CensusStatus::attested ? attested : Basis::not_shown();
}

/// Each key's last attestation is an observation of its GPU.
evidence::DeviceHistory history_of(const Census& census) {
  evidence::DeviceHistory out(census.at);
  for (const CountedChip& chip : census.chips) {
    if (chip.standing == CensusStatus::away) continue;
    const UnixMillis time = std::min(chip.heard.value_or(census.at), census.at);
    out.add(std::to_string(chip.gpu),
            {evidence::DeviceClaim::identity, chip.chip, basis_of_chip(chip, census), time});
  }
  return out;
}

}  // namespace

Basis basis_of(const Census& census) {
  const auto named =
      static_cast<std::size_t>(std::ranges::count_if(census.chips, &CountedChip::is_listed));
  // A list may count GPUs without naming them. Enrolled GPUs that are in no list may be those.
  const std::size_t listed = std::max(named, census.figure("exported").count);
  const auto unlisted = census.chips.size() - named;
  Basis out = Basis::not_shown().repeated(listed - named - std::min(listed - named, unlisted));
  return out += history_of(census).total(evidence::DeviceClaim::identity);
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
