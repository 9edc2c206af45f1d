// The leaves of licence batches in PostgreSQL: a row holds 64 leaves and the hash of their subtree.
// A reader keeps the tree above these rows in memory, so a leaf and its path cost one query.
#pragma once

#include <memory>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/postgres/session.h"

namespace daymark::authority::postgres {

/// Every replica may read; writes are the leader's. `session` outlives the archive. Errors: also
/// those of Session::commit.
[[nodiscard]] std::unique_ptr<LeafArchive> leaves_in(Session& session);

/// Removes the batches that earlier leaders began and did not finish.
[[nodiscard]] Outcome<void> remove_unfinished_leaves(Session& session);

}  // namespace daymark::authority::postgres
