// The totals of a stocktake result. Each total counts every row of the list once.
#pragma once

#include <string>
#include <vector>

#include "daymark/inventory/stocktake/claims.h"

namespace daymark::stocktake {

/// True if the entry counts for a row of the list.
[[nodiscard]] bool is_row(const GpuResult& one);

/// Adds up the evidence for one claim of claims.h over all rows of the list.
template <class Claim>
[[nodiscard]] evidence::Basis total_basis(const StocktakeResult& result, const Claim& claim) {
  evidence::Basis out;
  for (const GpuResult& one : result.accelerators)
    if (is_row(one)) out += claim(one);
  return out;
}

/// Returns the evidence that the rows answered as the list describes them.
[[nodiscard]] evidence::Basis basis_of(const StocktakeResult& result);

/// Returns the evidence that the rows are at their sites, and in the zone if the reader asked about
/// one. Beacons measure the machine that answers, so this is at most reported, and not shown for
/// answers from BMCs.
[[nodiscard]] evidence::Basis place_basis_of(const StocktakeResult& result);

/// True if the result is complete and, if the reader asked about a zone, recent measurements by
/// trusted beacons put every GPU's host in it. With the audit image, is_image_audit_complete
/// decides what is complete.
[[nodiscard]] bool passes(const StocktakeResult& result);

/// Like count_of, but without the extra entries.
[[nodiscard]] std::size_t total_of(const StocktakeResult& result, GpuStatus status);

/// Returns " (and 14 more that match no row of the list)", or an empty string if the status has no
/// extra entries.
[[nodiscard]] std::string extra_words(const StocktakeResult& result, GpuStatus status,
                                      Language language);

/// Returns warnings about the totals: rows that were skipped and sites that were not checked.
[[nodiscard]] std::vector<std::string> caveats_of(const StocktakeResult& result, Language language);

struct SiteTotal {
  /// The values from the list or, for an unexpected GPU, from its host.
  std::string hall;
  std::string model;
  evidence::Basis rows;
  std::size_t unexpected = 0;
};

/// The totals are sorted by site, then by model.
[[nodiscard]] std::vector<SiteTotal> totals_by_site(const StocktakeResult& result);

}  // namespace daymark::stocktake
