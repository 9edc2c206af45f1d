// Positions of orders, which chips with a first-edition image go by: they take an order only where
// it follows the last one. They gate nothing else and are a record to everybody.
#pragma once

#include <vector>

#include "daymark/authority/storage/records.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

/// Where an order says that it stands in one stream, and behind which order.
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

/// Whether a chip with a first-edition image takes a lawful order that was logged then. It looks at
/// the expiry of reliefs, and counts a suspension from the notice after the log alone.
[[nodiscard]] bool fits_first_image(const order::Order& order, const order::Bounds& bounds,
                                    UnixMillis logged_at);

/// Gives an order its places where they follow the last ones. Errors: errc::store_*.
[[nodiscard]] Outcome<void> enter_streams(Records& records, const Digest& order,
                                          std::span<const StatedPlace> places);

/// Takes an order out of the streams, with what followed it there: what is drafted next follows the
/// one before it. Errors: errc::store_*.
[[nodiscard]] Outcome<void> leave_streams(Records& records, const Digest& order,
                                          std::span<const StatedPlace> places);

/// Whether it has all its places. Errors: errc::store_*.
[[nodiscard]] Outcome<bool> is_in_streams(Records& records, const Digest& order,
                                          std::span<const StatedPlace> places);

/// Those of the stated places that continue their stream.
[[nodiscard]] Outcome<std::vector<StreamPlace>> free_places(Records& records,
                                                            std::span<const StatedPlace> places);

}  // namespace daymark::authority
