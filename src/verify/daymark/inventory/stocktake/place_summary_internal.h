// The sentences of a stocktake's verdict about location and date.
#pragma once

#include <string>

#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake::internal {

/// Says whether the GPUs are at their sites, names the measured regions, and says whether the date
/// is proved. Each sentence begins with the space that the language needs.
[[nodiscard]] std::string place_and_date_summary(const StocktakeResult& result, Language language);

/// The measured region of one GPU's host, or an empty string.
[[nodiscard]] std::string region_words(const GpuResult& one, Language language);

}  // namespace daymark::stocktake::internal
