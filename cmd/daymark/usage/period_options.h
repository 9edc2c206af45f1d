// The options that choose the days and the time zone of a statement.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/usage/billing/period.h"

namespace daymark::cli {

struct PeriodOptions {
  std::string month;
  std::string from;
  std::string to;
  std::string zone = "UTC";

  void add_to(CLI::App& command);

  /// It sets the time zone of the whole process. Errors: errc::usage_wrong.
  [[nodiscard]] Outcome<billing::Period> parse() const;

  /// Such as "2027-03" or "2027-03-01-to-2027-03-15".
  [[nodiscard]] std::string name() const { return month.empty() ? from + "-to-" + to : month; }
};

}  // namespace daymark::cli
