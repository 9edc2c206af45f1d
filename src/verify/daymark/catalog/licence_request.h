// Whether a request for chips is inside a licence's limits and the export rules of a day.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/catalog/catalog.h"
#include "daymark/catalog/rule_judge.h"

namespace daymark::catalog {

struct LicenceRequest {
  const Chip* chip = nullptr;  ///< of a catalogue that must outlive this
  std::uint64_t chips = 0;
  Figure hours;  ///< that each chip works; unknown where nobody said
};

/// The limits of a licence. A missing value means no limit.
struct LicenceLimits {
  Figure chips;
  Figure hours;
  Figure operations;     ///< of all chips
  Figure tpp;            ///< the sum of all chips
  Figure memory_gb;      ///< of all chips
  Figure link_gb_per_s;  ///< of one chip, both ways
};

enum class Inside { yes, no, undecided };

/// One limit, and the amount that the request needs.
struct LimitCheck {
  std::string name;  ///< with its unit: "memory_gb"
  std::string what;  ///< "memory of all chips, GB"
  Figure asked;
  std::string arithmetic;  ///< "384 x 128"
  double limit = 0;
  Inside inside = Inside::undecided;
};

struct LicenceVerdict {
  std::vector<LimitCheck> limits;  ///< only those that the licence has
  RuleVerdict rules;
  Inside inside = Inside::undecided;
};

/// The verdict is "outside" if a limit is exceeded or the chip was controlled, and "inside" if all
/// limits are met and it was not controlled. It is undecided if a value is missing or the chip was
/// reviewed case by case. `day` is YYYY-MM-DD. Operations assume the dense BF16 peak for the whole
/// time, which no job can exceed.
[[nodiscard]] LicenceVerdict judge_request(const LicenceRequest& request,
                                           const LicenceLimits& limits,
                                           std::span<const ExportRule> rules, std::string_view day);

/// "inside", "outside" or "undecided".
[[nodiscard]] std::string_view word_of(Inside inside);

/// For people: the verdict, each limit and each rule with its arithmetic.
[[nodiscard]] std::string to_text(const LicenceRequest& request, const LicenceVerdict& verdict);

/// {"verdict","chip","chips","hours","limits":[{"name","limit","asked","arithmetic","verdict"}],
/// "rules":{"on","standing","grounds"}}; "rules" as in to_json of ChipStandings.
[[nodiscard]] std::string to_json(const LicenceRequest& request, const LicenceVerdict& verdict);

}  // namespace daymark::catalog
