// The newest renewal request of each chip, where several authorities take them.
#pragma once

#include <span>
#include <vector>

#include "daymark/authority/gpus/chip_index.h"

namespace daymark::authority {

/// A request whose signature was verified, and the slot of its chip.
struct SlotRequest {
  std::uint64_t slot = 0;
  NewestRequest facts;
  ByteView message;  ///< empty where only the facts were asked for
};

/// The store compares the counters, because no single replica sees all requests. Not thread-safe.
/// Errors: errc::store_*.
class SharedRequests {
 public:
  virtual ~SharedRequests() = default;

  /// Stores the requests as if they came one by one. Returns for each whether it is now its chip's
  /// newest, because it has a higher counter or repeats the newest. All are durable when it
  /// returns.
  [[nodiscard]] virtual Outcome<std::vector<bool>> put(std::span<const SlotRequest> requests) = 0;

  /// The facts of the requests from slot `page.after` on, sorted by slot.
  [[nodiscard]] virtual Outcome<std::vector<SlotRequest>> page(const Page& page) = 0;

  /// Rises with every request that is new.
  [[nodiscard]] virtual Outcome<std::uint64_t> taken() = 0;
};

}  // namespace daymark::authority
