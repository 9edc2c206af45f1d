// Removes the leaves of old licence batches, except those that somebody may still need.
#pragma once

#include <map>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/order/leaf_file.h"

namespace daymark::authority {

/// Deals with the oldest batch that it has not dealt with yet, if that was logged at least
/// `retention` before the newest one. Both times are the witnesses', so a wrong clock at the
/// authority prunes nothing early. Returns whether there was such a batch.
///
/// It keeps the batch's order, its denials, the licences that have not ended, and each licence that
/// a GPU's latest attestation names. If those are more than a third of the leaves, the batch stays
/// whole, which takes less space. Errors: those of the records and the archive.
[[nodiscard]] Outcome<bool> prune_oldest_batch(Records& records, LeafArchive& archive,
                                               Millis retention);

/// Returns `chosen` and stores it, so that a start without the option prunes nothing early. Without
/// it, the result is the stored retention, or else 400 days.
[[nodiscard]] Outcome<Millis> update_retention(Records& records, std::optional<Millis> chosen);

/// The leaves of this GPU that were kept from pruned batches, by the number of their batch.
[[nodiscard]] Outcome<std::map<std::uint64_t, order::LeafFile>> retained_leaves(Records& records,
                                                                                const ChipId& chip);

/// Batches up to this number may have been pruned.
[[nodiscard]] Outcome<std::uint64_t> pruned_until(Records& records);

}  // namespace daymark::authority
