// Simulates cheating hosts among honest ones in one inventory audit, and counts which are detected.
//
// Each audit is compared with that of the day before, which had only the undetectable attacks.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/progress.h"

namespace daymark::redteam {

/// The results of one attack over all runs.
struct StocktakeRow {
  std::string_view attack;
  bool may_pass = false;                          ///< no audit can detect it, as its report states
  std::size_t shown = 0;                          ///< the GPUs or list entries that were falsified
  std::size_t caught = 0;                         ///< those that were detected
  std::map<std::string_view, std::size_t> rules;  ///< how often each rule decided

  [[nodiscard]] bool as_promised() const { return may_pass || (shown > 0 && caught == shown); }
};

struct StocktakeReport {
  std::uint64_t seed = 1;
  std::size_t runs = 0;
  std::vector<StocktakeRow> rows;
  std::size_t honest = 0;   ///< accelerators, in all runs
  std::size_t accused = 0;  ///< honest GPUs that were flagged

  [[nodiscard]] bool as_promised() const;
};

struct StocktakeAttackOptions {
  std::uint64_t seed = 1;
  std::size_t runs = 20;
};

/// The same options give the same report. `progress` counts runs.
[[nodiscard]] StocktakeReport attack_stocktake(const StocktakeAttackOptions& options,
                                               Progress& progress);

[[nodiscard]] std::string to_json(const StocktakeReport& report);
/// A table for people.
[[nodiscard]] std::string to_text(const StocktakeReport& report);

}  // namespace daymark::redteam
