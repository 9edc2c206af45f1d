// Prints the result of checking a charter's fairness.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/order/charter/check.h"

namespace daymark::cli {

/// A charter and the result of checking it.
struct CharterReport {
  order::Charter charter;
  std::optional<UnixMillis> from;  ///< When the charter takes effect.
  order::CharterJudgement judgement;
  /// True if the charter must not be used or, after check_as_new, must not be made.
  bool refused = false;

  CharterReport(const order::Charter& checked, std::optional<UnixMillis> since);

  /// Also refuses the charter for the rules of new charters. `current` is the charter that it
  /// amends, or null.
  void check_as_new(const order::Charter* current);
};

/// docs/spec/charter.md lists the fields.
[[nodiscard]] nlohmann::ordered_json report_json(const CharterReport& report, Language language);

/// One line per finding, or a line that says the charter is fair, followed by the table of powers,
/// what others than the owner can do, and the advice.
[[nodiscard]] std::string report_text(const CharterReport& report, Language language);

/// One line per finding, and a warning for a trial charter. Empty for a fair charter.
[[nodiscard]] std::string findings_text(const CharterReport& report, Language language);

/// Reports the backup that save_charter made, if any.
[[nodiscard]] std::string kept_text(const std::string& file, const std::string& kept);

}  // namespace daymark::cli
