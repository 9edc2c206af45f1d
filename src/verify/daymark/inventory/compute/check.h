// Checks an answer to a compute challenge on a processor, in a small part of the time that the work
// took.
#pragma once

#include "daymark/base/random.h"
#include "daymark/inventory/compute/answer.h"

namespace daymark::compute {

/// Whether every opened row is what the chips committed to, and what the task asks for. `random`
/// must be drawn after the answer was made. The offset of an error is the number of the opening,
/// from 0. Errors: errc::compute_row and errc::compute_tag for rows that were not committed to,
/// errc::compute_product for work that was not done.
[[nodiscard]] Result<void> check_answer(const Task& task, const ComputeAnswer& answer,
                                        Random& random);

/// A share of the work, or of the memory, that was left out has this chance at most not to show.
[[nodiscard]] double chance_unseen(double share, std::uint32_t probes);

/// The largest share that may be missing where the chance is 2^-20 although the chips tried 2^40
/// last rounds, each with other picks.
[[nodiscard]] double share_unseen(std::uint32_t probes);

}  // namespace daymark::compute
