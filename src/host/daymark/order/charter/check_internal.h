// What the parts of the checker share.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/order/charter/check.h"

namespace daymark::order::internal {

using Findings = std::vector<CharterFinding>;

/// Adds a finding that is not there yet.
void add_new(CharterFinding finding, Findings& out);

/// "suspend: maker"
[[nodiscard]] std::string kind_detail(OrderKind kind, std::string_view what);

[[nodiscard]] constexpr tlog::MemberSet one_member(std::size_t i) {
  return tlog::MemberSet{1} << i;
}

/// The first `count` members.
[[nodiscard]] constexpr tlog::MemberSet first_members(std::size_t count) {
  return (tlog::MemberSet{1} << count) - 1;
}

/// A finding where a way to a stop is shorter than the notice: "V-R+G = 3 d < N = 5 d".
[[nodiscard]] std::optional<CharterFinding> early_stop(std::string_view way, Millis length,
                                                       const Bounds& bounds);

/// What the second edition finds wrong with f and the operators of beacons: it wants f >= 1 and
/// 3f+1, so that f of them may be silent while f lie (PROTOCOL §5).
[[nodiscard]] std::optional<CharterFinding> too_few_beacons(const Charter& charter);

/// The part of a name before its first dot: who runs it.
[[nodiscard]] std::string_view operator_of(std::string_view name);
[[nodiscard]] bool is_named_after(std::string_view name, std::string_view party);
[[nodiscard]] bool holds_key(const Party& party, const crypto::PublicKey& key);

/// "north + south", or "none".
[[nodiscard]] std::string member_names(const tlog::Policy& policy, tlog::MemberSet members);

}  // namespace daymark::order::internal
