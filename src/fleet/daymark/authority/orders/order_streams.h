// The positions of orders in their streams. A chip with a first-edition image accepts an order only
// if it follows the previous one. For all others, positions are only a record.
#pragma once

#include <vector>

#include "daymark/authority/storage/records.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

/// The position that an order states in one stream, and the order that it says precedes it.
struct StatedPlace {
  StreamPlace at;
  Digest prev{};
};

/// The order's places: in the fleet's stream, or in those of the chips that it names; none for a
/// licence. Errors: those of the content's parser.
[[nodiscard]] Result<std::vector<StatedPlace>> stated_places(const order::Order& order,
                                                             ByteView content);

/// The chips among them.
[[nodiscard]] std::vector<ChipId> named_chips(std::span<const StatedPlace> places);

/// Whether a chip with a first-edition image accepts a valid order that was logged at that time.
/// Such a chip also applies the expiry to orders that lift restrictions, and starts a suspension's
/// notice period only from the logged time.
[[nodiscard]] bool fits_first_image(const order::Order& order, const order::Bounds& bounds,
                                    UnixMillis logged_at);

/// Gives an order its places where they follow the last ones. Errors: errc::store_*.
[[nodiscard]] Outcome<void> enter_streams(Records& records, const Digest& order,
                                          std::span<const StatedPlace> places);

/// Removes an order and all its successors from the streams, so that the next draft follows its
/// predecessor. Errors: errc::store_*.
[[nodiscard]] Outcome<void> leave_streams(Records& records, const Digest& order,
                                          std::span<const StatedPlace> places);

/// Whether it has all its places. Errors: errc::store_*.
[[nodiscard]] Outcome<bool> is_in_streams(Records& records, const Digest& order,
                                          std::span<const StatedPlace> places);

/// Those of the stated places that continue their stream.
[[nodiscard]] Outcome<std::vector<StreamPlace>> free_places(Records& records,
                                                            std::span<const StatedPlace> places);

}  // namespace daymark::authority
