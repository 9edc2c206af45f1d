// Classifies a chip under the export rules of a date, with the reasons. This is arithmetic on
// published specifications, not legal advice.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/catalog/catalog.h"
#include "daymark/catalog/rules.h"

namespace daymark::catalog {

/// A chip's figure as a rule measures it.
struct MeasuredFigure {
  Figure value;
  std::string arithmetic;  ///< "148 TFLOPS x 16 bit"; empty if nothing was computed
};

using ChipMeasures = std::map<ChipMetric, MeasuredFigure>;

/// All five metrics of a chip.
[[nodiscard]] ChipMeasures measure(const Chip& chip);

enum class Standing { free, case_by_case, controlled, undecided };

/// Whether a rule's thresholds are met. It is unknown if that depends on missing values.
enum class Holds { no, yes, unknown };

struct RuleFinding {
  const ExportRule* rule = nullptr;  ///< of the rules that were asked, which must outlive this
  Holds holds = Holds::no;
  std::string arithmetic;  ///< "TPP 2368 < 4800"
  bool applies = true;     ///< false if the rule covers only the chips of other vendors
};

struct RuleVerdict {
  std::string day;
  Standing standing = Standing::undecided;
  std::vector<RuleFinding> findings;  ///< of all rules in force that day

  /// The rules that decided: the first one that controls the chip, or else those that missing
  /// values leave open, or else all that do not match. For a controlled chip, it includes
  /// case-by-case rules.
  [[nodiscard]] std::vector<RuleFinding> grounds() const;

  /// Whether a rule controls the chip, however an application for a licence would be reviewed.
  [[nodiscard]] Holds needs_licence() const;
};

/// A chip is controlled if a controlling rule matches, and otherwise free. A controlled chip is
/// reviewed case by case if such a rule matches too. The result is undecided if an unknown value
/// could change it, or if no rule covers the date.
[[nodiscard]] RuleVerdict judge_chip(std::span<const ExportRule> rules, const ChipMeasures& chip,
                                     std::string_view day);

/// Like judge_chip(), but a rule that is limited to other vendors does not apply. An empty
/// `vendor` is covered by every rule, which is what judge_chip() assumes.
[[nodiscard]] RuleVerdict judge_chip_of(std::string_view vendor, std::span<const ExportRule> rules,
                                        const ChipMeasures& chip, std::string_view day);

/// "case by case"
[[nodiscard]] std::string_view word_of(Standing standing);

/// A chip with its standing on some days.
struct ChipStandings {
  const Chip* chip = nullptr;  ///< of a catalogue that must outlive this
  std::vector<RuleVerdict> verdicts;
};

/// For people: a table of chips by days, then each standing with the rule and its arithmetic.
[[nodiscard]] std::string to_text(std::span<const ChipStandings> chips,
                                  Language language = Language::english);

/// {"chip","name","figures":{"tpp","performance_density","memory_gb_per_s","link_gb_per_s"},
/// "standings":[{"on","standing","needs_export_licence","grounds":[{"rule_set","clause","line",
/// "holds","applies","arithmetic","source"}]}]}; unknown figures are null.
[[nodiscard]] std::string to_json(const ChipStandings& chip);

}  // namespace daymark::catalog
