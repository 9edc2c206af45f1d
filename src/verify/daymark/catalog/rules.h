// Reads dated export rules and their thresholds from a table (data/catalog/README.md). rule_judge.h
// applies them to chips. This is not legal advice.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/catalog/catalog.h"

namespace daymark::catalog {

/// What rules measure chips by.
enum class ChipMetric {
  tpp,              ///< total processing performance: dense TOPS x bits
  density,          ///< TPP / die area in mm2
  memory,           ///< GB/s
  link,             ///< GB/s, both ways
  memory_and_link,  ///< GB/s, the sum of the two
};

struct Threshold {
  ChipMetric metric{};
  bool is_below = false;  ///< holds below the value; else from it on
  double value = 0;
};

enum class RuleEffect {
  controlled,    ///< whoever exports the chip needs a licence
  case_by_case,  ///< a licence that is needed is judged by the case, not presumed denied
};

/// One line of the table.
struct ExportRule {
  std::string set;  ///< "us-2023-10"; empty in tables of one set
  std::string clause;
  RuleEffect effect = RuleEffect::controlled;
  std::string in_force_from;          ///< YYYY-MM-DD
  std::string replaced_on;            ///< the first day without it; empty while it is in force
  std::vector<Threshold> thresholds;  ///< all must hold
  Provenance from;                    ///< empty in people's own tables, if they like
  std::size_t line = 0;               ///< in the table, from 1
  /// The vendors whose chips the rule covers. An empty list means all vendors.
  std::vector<std::string> vendors = {};
  /// What a sentence calls the rules, such as "US rules for China". It may be empty.
  std::string title = {};

  /// `day` as YYYY-MM-DD.
  [[nodiscard]] bool is_in_force(std::string_view day) const;
};

/// Reads a table in the forms of base/input/named_table.h. Needed are the columns clause,
/// in_force_from and one threshold. Errors, with line and value: errc::csv_malformed,
/// errc::number_malformed, errc::catalog_rule, errc::catalog_size.
[[nodiscard]] Outcome<std::vector<ExportRule>> parse_rules(std::string_view text,
                                                           const std::string& subject);

/// The same of a file. Errors: also those of read_file.
[[nodiscard]] Outcome<std::vector<ExportRule>> load_rules(const std::string& path);

/// The days on which the rules changed, ascending.
[[nodiscard]] std::vector<std::string> days_of_change(const std::vector<ExportRule>& rules);

/// Converts "2025-04-09", "2025/4/9" or the start of an RFC 3339 time to YYYY-MM-DD. Returns an
/// empty string for an invalid date.
[[nodiscard]] std::string day_in(std::string_view text);

}  // namespace daymark::catalog
