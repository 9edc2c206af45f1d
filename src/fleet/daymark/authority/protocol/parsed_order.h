// An order file together with the order that it contains. Nothing here verifies a signature.
#pragma once

#include <memory>

#include "daymark/base/failure.h"
#include "daymark/governor/client.h"
#include "daymark/order/order_file.h"

namespace daymark::authority {

/// An order file read once.
struct ParsedFile {
  order::OrderFile file;
  order::Order order;  ///< views file.payload
};

/// Reads an order file, onto the heap, because the order views the file beside it. Errors: those of
/// parse_order_file.
[[nodiscard]] Outcome<std::unique_ptr<ParsedFile>> parse_file(ByteView bytes);

/// The order file that was logged. Errors: errc::cose_*, those of parse_order_file.
[[nodiscard]] Outcome<std::unique_ptr<ParsedFile>> reopen(const governor::OrderParts& logged);

}  // namespace daymark::authority
