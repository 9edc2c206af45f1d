// What a judgement adds up to. Every total counts rows of the list, each of them once.
#pragma once

#include <string>
#include <vector>

#include "daymark/evidence/basis.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// Whether the entry stands for a row of the list.
[[nodiscard]] bool is_row(const GpuResult& one);

/// What supports the claim that this accelerator is where the list has it.
[[nodiscard]] evidence::Basis basis_of(const GpuResult& one);

/// The same for all rows of the list.
[[nodiscard]] evidence::Basis basis_of(const StocktakeResult& judgement);

/// count_of without the extra entries.
[[nodiscard]] std::size_t total_of(const StocktakeResult& judgement, GpuStatus standing);

/// " (and 14 more that count for no row of the list)"; empty where the standing has no extra entry.
[[nodiscard]] std::string extra_words(const StocktakeResult& judgement, GpuStatus standing,
                                      Language language);

/// What a reader of the totals must know: rows that were left out, sites that were not checked.
[[nodiscard]] std::vector<std::string> caveats_of(const StocktakeResult& judgement,
                                                  Language language);

struct SiteTotal {
  /// As the list has them, or as the host states them for an unexpected accelerator.
  std::string hall;
  std::string model;
  evidence::Basis rows;
  std::size_t unexpected = 0;
};

/// By hall, then model.
[[nodiscard]] std::vector<SiteTotal> totals_by_site(const StocktakeResult& judgement);

}  // namespace daymark::stocktake
