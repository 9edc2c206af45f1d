#include <array>
#include <cstddef>

#include "daymark/report/map_words_internal.h"
#include "daymark/report/phrases_internal.h"

namespace daymark::report {

namespace {

constexpr std::array words{
    phrase::feasible_region, phrase::zone_being_checked, phrase::country_ruled_out,
    phrase::decisive_bound,  phrase::other_bound,        phrase::landmark_round_trip_time,
    phrase::best_estimate,   phrase::declared_location,
};

constexpr std::array verdicts{
    phrase::inside,
    phrase::outside,
    phrase::undecided,
};

}  // namespace

std::string_view word_of(MapWord word, Language language) {
  return words[static_cast<std::size_t>(word)].in(language);
}

std::string_view word_of(geo::Verdict verdict, Language language) {
  return verdicts[static_cast<std::size_t>(verdict)].in(language);
}

}  // namespace daymark::report
