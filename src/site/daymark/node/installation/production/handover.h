// Tracks the handover of parties' roles to new keys, and deletes the old keys afterwards.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/directory.h"
#include "daymark/order/charter.h"

namespace daymark::installation {

/// For each party of the charter, the file in law/keys with its secret key or, failing that, its
/// spare key. Keys that the charter does not list are left out.
[[nodiscard]] std::vector<std::string> party_key_files(const Directory& directory,
                                                       const order::Charter& charter);

/// Marks the parties' keys in law/keys that `current` lists and `next` does not, so that
/// finish_handover deletes them. `binds_at` is the earliest time at which `next` can take effect.
/// Returns the number of such keys. Errors: errc::file_not_written, and those of reading the
/// record.
[[nodiscard]] Outcome<std::size_t> record_handover(const Directory& directory,
                                                   const order::Charter& current,
                                                   const order::Charter& next, UnixMillis binds_at);

/// What the authority reports.
struct CharterInForce {
  std::vector<Byte> encoded;
  /// A time at which the log's witnesses saw an entry while this charter was in force, if any.
  std::optional<UnixMillis> witnessed_at;
};

using FetchCharter = std::function<Outcome<CharterInForce>()>;

/// Since when, by the monotonic clock, the authority has reported the same charter.
struct HandoverWait {
  Digest charter{};
  std::optional<TickMillis> since;
};

/// From an hour after the recorded time, deletes each marked key that the charter in force no
/// longer lists. The marks of an amendment that never took effect expire after 30 days.
///
/// The authority shares this machine's clock, which may be ahead. So both steps wait until the
/// witnesses confirm the time or, because a fleet without licences may log nothing, until the
/// charter has been reported for a day. Pass the same `wait` to every call.
/// Errors: errc::file_not_written; those of `fetch_charter`.
[[nodiscard]] Outcome<void> finish_handover(const Directory& directory,
                                            const FetchCharter& fetch_charter, Clock& clock,
                                            HandoverWait& wait);

}  // namespace daymark::installation
