// What changes for a GPU according to the reference model: over time, or because of an order.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/entitlement/model.h"

namespace daymark::entitlement {

enum class Aspect : std::uint8_t {
  work,  ///< The values are those of WorkState.
  cluster,
  link,
  level,
  job_classes,
  programs,
  geofence,
  policy,  ///< The values stand for sets of programs, and 0 for no policy.
  allowance_cap,
  allowance_added,
};

enum class WorkState : std::uint8_t { unrestricted, limited, lapsed, denied, suspended, released };

/// Whether the values only tell lists, geofences or policies apart, and are 0 if none applies.
[[nodiscard]] constexpr bool is_identifier(Aspect aspect) {
  return aspect == Aspect::programs || aspect == Aspect::geofence || aspect == Aspect::policy;
}

/// The values of a term are those of Terms, and an allowance is in 10^12 operations.
struct Change {
  UnixMillis from;
  Aspect aspect = Aspect::work;
  std::uint64_t before = 0;
  std::uint64_t after = 0;
  UnixMillis until = never;
  bool continues = false;  ///< The value `after` already applies just before `from`.
  bool returns = false;    ///< The value `before` applies again at `until`.
  friend constexpr auto operator<=>(const Change&, const Change&) = default;
};

/// What changes after `from` and up to `to`, the earliest first. Limits that merely return after a
/// stop are no change.
[[nodiscard]] std::vector<Change> changes_over_time(const History& history, UnixMillis from,
                                                    UnixMillis to);

/// The periods in which the GPU may do something else with the history `after` than with `before`,
/// the earliest first.
[[nodiscard]] std::vector<Change> changes_between(const History& before, const History& after,
                                                  UnixMillis from, UnixMillis to);

/// Whether the suspension or policy with this ID is in force at any time from `from` to `to`.
[[nodiscard]] bool takes_effect(const History& history, std::uint64_t order, UnixMillis from,
                                UnixMillis to);

/// One or two sentences about `gpus`, which are names or a count such as "16 GPUs".
[[nodiscard]] std::string describe(const Change& change, std::string_view gpus, Language language);

/// Up to three names, or else the count.
[[nodiscard]] std::string describe_gpus(std::uint64_t count, const std::vector<std::string>& names,
                                        Language language);

[[nodiscard]] std::string_view name_of(Aspect aspect);
[[nodiscard]] std::string_view name_of(WorkState state);

}  // namespace daymark::entitlement
