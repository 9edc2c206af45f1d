// The options and output files of usage reports and statements, which `verify usage` also uses.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/usage/billing/statement.h"
#include "daymark/usage/statement.h"

namespace daymark::cli {

/// The period and grouping of a report, and its output files.
struct StatementShape {
  std::string month;
  std::vector<std::string> by{"month"};
  std::string csv;
  std::string html;
  bool has_hosts = false;          ///< Whether --by accepts "host".
  bool takes_statements = false;   ///< Whether --by also accepts the columns of a statement.
  std::vector<std::string> notes;  ///< Sentences to add to the CSV and HTML files.
};

void add_shape_options(CLI::App& command, StatementShape& shape);

/// Errors: errc::usage_wrong if --by has a column that only a statement has.
[[nodiscard]] Outcome<void> check_report_columns(const StatementShape& shape);

/// Builds a statement of the same records with the given options.
using StatementBuilder = std::function<Result<usage::Statement>(const usage::StatementOptions&)>;

/// Builds the statement and writes the requested CSV and HTML files. Errors: errc::usage_wrong for
/// an invalid month, errc::file_not_written, and those of `state`.
[[nodiscard]] Outcome<usage::Statement> shaped_statement(const StatementShape& shape,
                                                         const StatementBuilder& state,
                                                         Language language);

inline constexpr const char* prices_help =
    "Table with the columns model, price and currency: the price of a GPU hour for each model";

/// The columns of --by. Errors: errc::usage_wrong.
Outcome<std::vector<billing::Column>> statement_columns(const std::vector<std::string>& names);

/// Returns nothing if `file` is empty. Errors: those of read_text and PriceList::parse.
Outcome<std::optional<billing::PriceList>> optional_prices(const std::string& file);

}  // namespace daymark::cli
