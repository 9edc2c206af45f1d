// Writes a threat report to HTML and Markdown files.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// A file with an empty path is not written.
struct ReportFiles {
  std::string html;
  std::string markdown;  ///< If it exists, only the text between its markers is replaced.
};

/// Call this before the simulations, which take minutes. Errors: errc::file_not_written, and
/// errc::file_exists if the Markdown file exists but has no markers.
[[nodiscard]] Outcome<void> check_report_files(const ReportFiles& files);

/// Errors: as above.
[[nodiscard]] Outcome<void> write_report_files(const ThreatReport& report,
                                               const ReportFiles& files);

}  // namespace daymark::threats
