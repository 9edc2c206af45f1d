// Remembers what an agent has offered to a GPU and how it responded, to avoid useless repeats.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/governor/status.h"

namespace daymark::agent {

/// The parts of a GPU's state on which its response depends. Some refusals end when this changes:
/// another charter takes effect (errc::gov_charter_waiting), or the order that a leaf requires
/// arrives (errc::gov_leaf_position).
struct OrderGround {
  order::StreamHead fleet;
  order::StreamHead own;
  Digest charter{};
  std::vector<Digest> announced;
  Digest suspending{};
  std::uint64_t taken = 0;  ///< The number of orders that it accepted from this agent.

  /// Sets all fields except `taken`.
  [[nodiscard]] static OrderGround of(const governor::Status& status);
  friend bool operator==(const OrderGround&, const OrderGround&) = default;
};

/// Identifies orders, appeals and leaves by their hashes. Not thread-safe.
class Offers {
 public:
  /// A refused item is offered again after `patience`, even if nothing has changed.
  explicit Offers(Millis patience) : patience_(patience) {}

  /// True if the item is new, the chip accepted it under another charter, or the chip rejected it
  /// and either its state has changed or the retry delay has passed. The chip counts rejections, so
  /// we avoid needless retries.
  [[nodiscard]] bool is_due(const Digest& what, const OrderGround& ground, UnixMillis now) const;

  /// Returns the reason for the latest refusal of the item, or null if there was none.
  [[nodiscard]] const Failure* refusal_of(const Digest& what) const;

  void note_taken(const Digest& what, const OrderGround& ground);
  void note_refused(const Digest& what, OrderGround ground, UnixMillis now, Failure why);

 private:
  struct Offer {
    OrderGround ground;
    UnixMillis at;
    std::optional<Failure> refusal;
  };

  Millis patience_;
  std::map<Digest, Offer> offers_;
};

}  // namespace daymark::agent
