// The latest order of each kind, separately for the fleet and for a chip (PROTOCOL §2.2, §2.3).
//
// Orders have no sequence numbers. In each slot, the latest issued order wins. Second-edition
// requests, leaves and attestations state the issue times, so that a host that withholds an order
// from a chip cannot renew its licence.
#pragma once

#include <array>
#include <optional>

#include "daymark/cbor/reader.h"
#include "daymark/cbor/writer.h"
#include "daymark/order/edition.h"
#include "daymark/order/order.h"

namespace daymark::order {

/// The slots in which a later order replaces an earlier one. The other kinds need none, because
/// each such order concerns its own charter, chip or licence.
enum class OrderPlace : std::uint8_t {
  policy = 0,
  firmware = 1,
  fleet_suspension = 2,
  chip_suspension = 3,
  fleet_resume = 4,
  chip_resume = 5,
  confirmation = 6,  ///< of an appealed suspension
};

inline constexpr std::size_t order_place_count = 7;

[[nodiscard]] std::optional<OrderPlace> place_of(const Order& order);

/// Issue times by OrderPlace, or 0 if there is no order.
using IssueTimes = std::array<UnixMillis, order_place_count>;

/// Whether each time in `mine` is at least that in `wanted`.
[[nodiscard]] bool reaches(const IssueTimes& mine, const IssueTimes& wanted);

/// [seconds…], one for each place. Errors: errc::cbor_*.
[[nodiscard]] Result<void> read_issue_times(cbor::Reader& in, IssueTimes& out);
void put_issue_times(const IssueTimes& times, cbor::Writer& out);

}  // namespace daymark::order
