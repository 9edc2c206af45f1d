// Moves a fleet from one store to another while its authorities serve (docs/guides/postgresql.md).
#pragma once

#include <cstdint>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"

namespace daymark::authority {

/// What is in the destination after a move.
struct MoveReport {
  std::string from;  ///< names of the stores, without any password
  std::string to;
  std::uint64_t orders = 0;
  std::uint64_t chips = 0;
  Millis paused;  ///< how long nothing could be written
};

/// `from` and `to` are each a directory or a PostgreSQL URL. Immutable data is copied first, and
/// then the source refuses writes until the rest is copied. The source keeps its data, but can no
/// longer be served. An interrupted move leaves the fleet in the source or, during the last step,
/// in neither store. Repeating the call continues it, and changes nothing after a completed move.
/// Errors: errc::authority_store_vacant, errc::authority_moved and errc::authority_moving for the
/// source; errc::authority_store_taken for the destination; errc::folder_locked if the directory's
/// authority is of a release that does not unlock it; errc::store_*, errc::file_*.
[[nodiscard]] Outcome<MoveReport> move_fleet(const std::string& from, const std::string& to,
                                             Clock& clock, Random& random);

}  // namespace daymark::authority
