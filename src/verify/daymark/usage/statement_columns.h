// The columns that identify a line of a statement, for the code that prints it.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/usage/statement.h"

namespace daymark::usage {

struct StatementColumn {
  std::string_view name;  ///< The name in CSV and JSON.
  std::string StatementLine::* text;
  bool StatementOptions::* asked;
};

/// Month, chip, job, user, account, partition, program and host.
[[nodiscard]] std::span<const StatementColumn> statement_columns();

/// Returns the columns that the lines are grouped by.
[[nodiscard]] std::vector<StatementColumn> columns_asked(const StatementOptions& options);

[[nodiscard]] double hours_of(const ledger::Sums& use);
[[nodiscard]] double kilowatt_hours_of(const ledger::Sums& use);

}  // namespace daymark::usage
