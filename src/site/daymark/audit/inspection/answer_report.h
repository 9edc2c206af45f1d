// What an answer is worth, told to whoever gives it: each accelerator with its level, why it has no
// higher one, and how to get it.
#pragma once

#include <string>

#include "daymark/audit/inspection/host_answer.h"
#include "daymark/base/error_table.h"

namespace daymark::inspection {

/// Refers to all but the file's name.
struct AnswerReport {
  const AnswerRequest& question;
  const HostAnswer& answer;
  std::string file;  ///< where the answer was written
};

[[nodiscard]] std::string to_text(const AnswerReport& report, Language language);

/// Times by RFC 3339, keys as hexadecimal digits.
[[nodiscard]] std::string to_json(const AnswerReport& report, Language language);

}  // namespace daymark::inspection
