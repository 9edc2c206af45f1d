// Prints what the BMCs answered.
#pragma once

#include "daymark/audit/bmc/bmc_answers.h"
#include "daymark/base/error_table.h"

namespace daymark::bmc {

/// True if every BMC returned a report for each of its GPUs, and every beacon measured.
[[nodiscard]] bool is_complete(std::span<const BmcResult> results);

/// Names every BMC that had a problem.
[[nodiscard]] std::string to_text(std::span<const BmcResult> results, Language language);
[[nodiscard]] std::string to_json(std::span<const BmcResult> results, Language language);

}  // namespace daymark::bmc
