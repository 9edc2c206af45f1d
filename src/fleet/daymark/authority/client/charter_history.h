// Proves a fleet's later charters from an earlier one, through the amendments in its log.
#pragma once

#include <optional>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/order/charter.h"

namespace daymark::client {

/// An amendment whose signatures and inclusion in the log were verified.
struct LoggedAmendment {
  std::vector<Byte> charter;  ///< The new charter.
  UnixMillis binds_at;
  Digest order{};  ///< The hash of the order.
};

/// Returns the amendment of `charter`. It is empty if there is none, or if the authority is too
/// old to serve it. Errors: those of the client and of order::prove_order.
[[nodiscard]] Outcome<std::optional<LoggedAmendment>> fetch_amendment(
    const authority::AuthorityClient& server, const order::Charter& charter);

/// The charters before `current`, from the one that the authority reports as its first. Errors:
/// those of fetch_amendment.
[[nodiscard]] Outcome<std::vector<std::vector<Byte>>> earlier_charters(
    const authority::AuthorityClient& server, const order::Charter& current);

struct CharterHistory {
  std::vector<Byte> in_force;
  std::optional<LoggedAmendment> pending;  ///< An amendment in its notice period.
};

/// Follows the amendments from `trusted` up to `now`. An authority can withhold the newest
/// amendment, but it cannot invent one. Errors: errc::order_charter if the authority reports
/// another charter as being in force; those of fetch_amendment.
[[nodiscard]] Outcome<CharterHistory> fetch_charter_history(
    const authority::AuthorityClient& server, ByteView trusted, UnixMillis now);

/// Returns the time at which a quorum of witnesses cosigned the log's newest checkpoint, provided
/// that `in_force`, which the authority reports, was in force then. It depends on no local clock.
/// Errors: errc::proof_quorum; those of the client and of fetch_charter_history.
[[nodiscard]] Outcome<UnixMillis> fetch_witnessed_time(const authority::AuthorityClient& server,
                                                       ByteView trusted,
                                                       const order::Charter& in_force);

}  // namespace daymark::client
