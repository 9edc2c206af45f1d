// The report that a host's operator sees after answering a stocktake. It shows each GPU's evidence
// level, why the level is not higher, and how to raise it.
#pragma once

#include <string>

#include "daymark/audit/inspection/host_answer.h"
#include "daymark/base/error_table.h"

namespace daymark::inspection {

/// The referenced objects must outlive the report.
struct AnswerReport {
  const AnswerRequest& question;
  const HostAnswer& answer;
  std::string file;  ///< Where the answer was written.
};

[[nodiscard]] std::string to_text(const AnswerReport& report, Language language);

/// Times are in RFC 3339 format and keys are hexadecimal.
[[nodiscard]] std::string to_json(const AnswerReport& report, Language language);

}  // namespace daymark::inspection
