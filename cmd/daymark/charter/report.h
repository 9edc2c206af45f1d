// What the checker says of a charter, on the command line, and charters as files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/order/check.h"

namespace daymark::cli {

/// One charter and what was found.
struct CharterReport {
  order::Charter charter;
  std::optional<UnixMillis> from;  ///< when it begins to hold
  order::CharterJudgement judgement;

  CharterReport(const order::Charter& judged, std::optional<UnixMillis> since)
      : charter(judged), from(since), judgement(order::judge_charter(judged, since)) {}

  /// A trial is refused for nothing.
  [[nodiscard]] bool refused() const { return !judgement.findings.empty() && !charter.trial; }
};

/// {"fair", "findings", "edition", "trial", "advice", "powers"}: docs/spec/charter.md.
[[nodiscard]] nlohmann::ordered_json report_json(const CharterReport& report, Language language);

/// The findings, a line each, and what else is to be known of a charter that is no trial and has
/// none; then the table of powers and the advice.
[[nodiscard]] std::string report_text(const CharterReport& report, Language language);

/// A line for each finding, and what a trial is; empty for a fair charter.
[[nodiscard]] std::string findings_text(const CharterReport& report, Language language);

/// Writes a charter. A file that stands there already is kept as FILE.1, FILE.2 …, whose name is
/// returned; else that is empty. Errors: errc::file_not_written and those of read_file.
[[nodiscard]] Outcome<std::string> save_charter(const std::string& file, ByteView encoded);

/// "old.charter is kept as old.charter.1", or nothing.
[[nodiscard]] std::string kept_text(const std::string& file, const std::string& kept);

}  // namespace daymark::cli
