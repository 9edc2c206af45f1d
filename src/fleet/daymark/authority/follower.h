// Copies to one authority of a fleet the orders that another one has published (PROTOCOL §1.1).
#pragma once

#include <functional>
#include <set>
#include <string>

#include "daymark/authority/client/client.h"

namespace daymark::authority {

/// Stores one logged order, as Authority::adopt does.
using AdoptOrder = std::function<Outcome<void>(const governor::OrderParts&)>;

/// Reads the other authority's orders, oldest first, and adopts each once. Licence batches are not
/// copied, because chips fetch licences from both authorities. Not thread-safe.
class Follower {
 public:
  /// `leader` outlives it.
  Follower(const AuthorityClient& leader, AdoptOrder adopt)
      : leader_(leader), adopt_(std::move(adopt)) {}

  /// Returns the number of new orders. An order that is not public yet, or was refused, is tried
  /// again by the next call and does not block the others. Errors: those of the leader; the first
  /// refusal by `adopt`.
  [[nodiscard]] Outcome<std::size_t> catch_up();

 private:
  /// Returns whether the order is settled.
  [[nodiscard]] Outcome<bool> take(const std::string& item);

  const AuthorityClient& leader_;
  AdoptOrder adopt_;
  std::string page_;               ///< cursor of the first page that isn't settled
  std::set<std::string> settled_;  ///< hashes
  std::optional<Failure> refusal_;
};

}  // namespace daymark::authority
