// What a judgement is called in words, for text and page alike.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// All standings, the one that needs attention most first, `present` last.
inline constexpr std::array<GpuStatus, 9> attention_order{
    GpuStatus::refused,  GpuStatus::twice,      GpuStatus::elsewhere,
    GpuStatus::missing,  GpuStatus::unexpected, GpuStatus::moved,
    GpuStatus::declared, GpuStatus::vouched,    GpuStatus::present};

/// "Shown twice".
[[nodiscard]] std::string title_of(GpuStatus standing, Language language);

/// What the standing means and what to do about it, in a sentence or two.
[[nodiscard]] std::string meaning_of(GpuStatus standing, Language language);

/// "Presence at the site is proved for 510 of 512 accelerators and not shown for 2 (source: …)."
[[nodiscard]] std::string summary_of(const StocktakeResult& judgement, Language language);

/// Empty unless reports were judged under another root than NVIDIA's.
[[nodiscard]] std::string rehearsal_words(const StocktakeResult& judgement, Language language);

/// What these answers can't show, in whole sentences.
[[nodiscard]] std::vector<std::string> limits_of(const StocktakeResult& judgement,
                                                 Language language);

/// Accelerators of one host of which the same is to be said.
struct GpuGroup {
  const GpuResult* first = nullptr;
  std::vector<std::string_view> serials;  ///< else their UUID, or their server's serial
};

/// Those with one standing, by hall and host; views into the judgement.
[[nodiscard]] std::vector<GpuGroup> groups_of(const StocktakeResult& judgement, GpuStatus standing);

/// The reason's sentence, and what it is about: "This serial is stated in two places, …: north".
[[nodiscard]] std::string reason_words(const Error& reason, const std::string& words,
                                       Language language);

/// "north, node7"; either alone where the other is not known.
[[nodiscard]] std::string place_words(const std::string& hall, const std::string& host);

}  // namespace daymark::stocktake
