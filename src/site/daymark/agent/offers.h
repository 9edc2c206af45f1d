// What a chip was handed, and what it said: an agent hands over nothing twice in vain.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/governor/status.h"

namespace daymark::agent {

/// What a chip's answer rests on, besides what it is handed. Some refusals end by themselves:
/// another charter binds (errc::gov_charter_waiting), the order that a leaf asks for has come
/// (errc::gov_leaf_position). Then this is another.
struct OrderGround {
  order::StreamHead fleet;
  order::StreamHead own;
  Digest charter{};
  std::vector<Digest> announced;
  Digest suspending{};
  std::uint64_t taken = 0;  ///< orders that the chip took from this agent: not all of them show

  /// All but `taken`.
  [[nodiscard]] static OrderGround of(const governor::Status& status);
  friend bool operator==(const OrderGround&, const OrderGround&) = default;
};

/// Orders, appeals and leaves by a hash each. Not thread-safe.
class Offers {
 public:
  /// A refusal is asked about again after `patience`, where nothing else speaks for it.
  explicit Offers(Millis patience) : patience_(patience) {}

  /// True if the item is new, the chip accepted it under another charter, or the chip rejected it
  /// and either its state has changed or the retry delay has passed. The chip counts rejections, so
  /// we avoid needless retries.
  [[nodiscard]] bool is_due(const Digest& what, const OrderGround& ground, UnixMillis now) const;

  /// Why the chip refused it last; null where it didn't.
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
