// The limits within which a party lets a program sign for it. They apply to every leaf of a licence
// batch.
//
//   {"validity": {"least": "1d", "most": "7d"}, "cluster": {"least": 1, "most": 64},
//    "allowance_teraops": {"least": 1, "most": 1000000000000}}
//
// These three fields are required, each with both ends, because a missing limit would allow
// anything. "denials" is "none" (the default) or "with_finding".
//
// The other terms are signed where the rules name them: "link_megabytes_per_second" and
// "level_least" (both ends), "programs" (a list of roots, or "any"), "job_classes" ("any"), and
// "fence" ("any", or "required", which refuses a licence without one). A term that the rules do not
// name has to be at its widest, or as in the chip's last licence (PROTOCOL §12.2).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/order/leaf.h"

namespace daymark::order {

template <class Value>
struct Between {
  Value least{};
  Value most{};

  [[nodiscard]] bool has(Value value) const { return least <= value && value <= most; }
};

struct SigningRules {
  Between<Millis> validity;
  Between<std::uint64_t> allowance;
  Between<std::uint64_t> cluster;
  std::optional<Between<std::uint64_t>> link;
  std::vector<Digest> programs;  ///< none: the rules name no list
  bool denials = false;          ///< whether a denial that cites a finding is signed
  std::optional<Between<std::uint64_t>> level = {};  // NOLINT(readability-redundant-member-init)
  bool any_programs = false;
  bool any_job_classes = false;
  bool any_fence = false;
  bool needs_fence = false;
};

/// Errors: errc::json_malformed, errc::duration_malformed, errc::hex_malformed. The subject is the
/// field.
[[nodiscard]] Outcome<SigningRules> parse_signing_rules(std::string_view json);

/// A denial because the GPU sent no request restricts nothing, and always passes. Errors:
/// errc::signing_rule, with the GPU as the subject and the broken rule as the detail.
[[nodiscard]] Outcome<void> keeps_rules(const Leaf& leaf, const SigningRules& rules);

/// The first term that the leaf narrows although the rules do not name it, or an empty string.
/// `last` is the GPU's last licence, or null. A licence that begins more than a margin after `now`
/// narrows "start".
[[nodiscard]] std::string_view unnamed_term(const Leaf& leaf, const SigningRules& rules,
                                            const Leaf* last, UnixMillis now);

}  // namespace daymark::order
