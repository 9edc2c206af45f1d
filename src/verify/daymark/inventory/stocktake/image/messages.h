// The sentences of a stocktake with the audit image, which its reports and dossiers share.
#pragma once

#include "daymark/base/error_table.h"
#include "daymark/inventory/stocktake/image/machines.h"

namespace daymark::stocktake {

/// Returns the fewest diverted machines of which the sample has one with a probability of 95%.
[[nodiscard]] std::size_t detectable_diversion(const MachineSample& sample);

[[nodiscard]] std::string sample_sentence(const MachineSample& sample, Language language);

[[nodiscard]] std::string machine_verdict(const MachineResult& machine, Language language);

// The following return nothing for a stocktake without the audit image.

/// Says how many machines are confirmed, and what the sample would have revealed.
[[nodiscard]] std::string image_summary(const StocktakeResult& result, Language language);

/// Returns the verdicts of the first machines, and then what they assume. `remarks` selects a
/// sentence to add to a machine's verdict.
[[nodiscard]] std::vector<std::string> image_paragraphs(
    const StocktakeResult& result, Language language,
    const std::map<const MachineResult*, Errc>& remarks = {});

}  // namespace daymark::stocktake
