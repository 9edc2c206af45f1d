#include "common/localised.h"

#include <algorithm>
#include <sstream>

#include "common/phrases.h"

#include "daymark/base/time.h"
#include "daymark/node/installation/gpu_discovery.h"

namespace daymark::cli {

namespace {

constexpr auto duration_units =
    std::to_array<Phrase>({common_phrase::unit_days, common_phrase::unit_hours,
                           common_phrase::unit_minutes, common_phrase::unit_seconds});

constexpr auto known_details = std::to_array<Phrase>({
    common_phrase::no_such_file,
    common_phrase::not_directory,
    common_phrase::permission_denied,
    common_phrase::operation_not_permitted,
    common_phrase::read_only_file_system,
    common_phrase::no_space_left,
    common_phrase::connection_refused,
    common_phrase::connection_timed_out,
    common_phrase::network_unreachable,
    common_phrase::no_route_to_host,
    common_phrase::is_stocktake_challenge,
    common_phrase::is_stocktake_answer,
    common_phrase::is_stocktake_record,
    common_phrase::is_auditor_list,
    common_phrase::create_new_token,
    common_phrase::chips_usage,
});
static_assert(common_phrase::chips_usage.in(Language::english) == installation::chips_usage);

}  // namespace

std::string localised_duration(Language language, Millis span) {
  std::istringstream english(to_words(std::max(span, seconds(1))));
  std::string out;
  for (std::string word; english >> word;)
    out.append(out.empty() ? "" : " ").append(translation_of(word, duration_units, language));
  return out;
}

Failure localised_failure(Language language, Failure failure) {
  std::string& detail = failure.detail;
  // A refusal from an authority ends with an English sentence of the error table.
  for (const ErrorEntry& error : error_table()) {
    const std::string_view english = error.english;
    if (english.empty() || !detail.ends_with(english)) continue;
    detail.replace(detail.size() - english.size(), english.size(), sentence(error.code, language));
    return failure;
  }
  detail = std::string(translation_of(detail, known_details, language));
  return failure;
}

}  // namespace daymark::cli
