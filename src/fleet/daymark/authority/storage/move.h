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

/// `from` and `to` are each a folder or a URL of PostgreSQL. What never changes is copied first;
/// then the source takes no writes until the rest is copied. The source keeps what it held, and
/// nobody serves from it again. Interrupted, it leaves the fleet in the source or, in its last
/// moment, in neither: the same call goes on. After a whole move it changes nothing.
/// Errors: errc::authority_store_vacant, errc::authority_moved and errc::authority_moving for the
/// source, errc::authority_store_taken for the destination, errc::folder_locked where the authority
/// of a folder is too old to let go of it, errc::store_*, errc::file_*.
[[nodiscard]] Outcome<MoveReport> move_fleet(const std::string& from, const std::string& to,
                                             Clock& clock, Random& random);

}  // namespace daymark::authority
