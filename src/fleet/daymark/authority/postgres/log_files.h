// The log's files as rows: tiles, journal and heads under the names that they have in a folder.
#pragma once

#include <memory>

#include "daymark/authority/postgres/session.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::authority::postgres {

/// The journal is folded into tiles early, because that needs no disk sync here, and a new leader
/// must verify every head in the journal.
inline constexpr std::uint64_t log_fold_bytes = 128UL << 10;

/// Every replica may read; writes are the leader's, and each is durable when it returns. Reading is
/// safe from several threads. `session` outlives the disk. Errors: also those of Session::commit.
[[nodiscard]] std::unique_ptr<tlog::LogDisk> log_files_in(Session& session);

}  // namespace daymark::authority::postgres
