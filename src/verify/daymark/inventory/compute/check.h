// Checks the answer to a compute challenge on a CPU, in a fraction of the time that the work took.
#pragma once

#include "daymark/base/random.h"
#include "daymark/inventory/compute/answer.h"

namespace daymark::compute {

/// Checks that every opened row matches the commitments and was computed correctly. The prover must
/// not be able to predict `random`. An error's offset is the index of the opening. Errors:
/// errc::compute_row and errc::compute_tag for rows that don't match the commitments, and
/// errc::compute_product for work that was not done.
[[nodiscard]] Result<void> check_answer(const Task& task, const ComputeAnswer& answer,
                                        Random& random);

/// Returns an upper bound on the probability that the probes miss a skipped share of work or
/// memory.
[[nodiscard]] double chance_unseen(double share, std::uint32_t probes);

/// Returns the largest share that can be skipped with a success probability of 2^-20, even if the
/// prover tries 2^40 variants of the last round to get different picks.
[[nodiscard]] double share_unseen(std::uint32_t probes);

}  // namespace daymark::compute
