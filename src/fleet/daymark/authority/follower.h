// Keeps one authority of a fleet informed of what another one made public (PROTOCOL §1.1).
#pragma once

#include <functional>
#include <set>
#include <string>

#include "daymark/authority/client/client.h"

namespace daymark::authority {

/// Takes over one logged order: Authority::adopt.
using AdoptOrder = std::function<Outcome<void>(const governor::OrderParts&)>;

/// Walks through the other authority's orders, oldest first, and takes over each once. Licences
/// stay with whoever issued them: chips get theirs from both. Not thread-safe.
class Follower {
 public:
  /// `leader` outlives it.
  Follower(const AuthorityClient& leader, AdoptOrder adopt)
      : leader_(leader), adopt_(std::move(adopt)) {}

  /// How many orders were new. What isn't public yet, or was refused, is looked at again next time
  /// and holds up nothing else. Errors: those of the leader; the first refusal by `adopt`.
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
