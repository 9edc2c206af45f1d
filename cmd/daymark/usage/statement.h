// daymark usage report: what the chips of an installation were used for.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/usage/statement.h"

namespace daymark::cli {

void add_usage_report(CLI::App& family, Session& session);

/// What a statement is asked for, and the files it goes to.
struct StatementShape {
  std::string month;
  std::vector<std::string> by{"month"};
  std::string csv;
  std::string html;
};

void add_shape_options(CLI::App& command, StatementShape& shape);

/// States the same records by these options.
using Stater = std::function<Result<usage::Statement>(const usage::StatementOptions&)>;

/// The statement, written to the files that were asked for. Errors: errc::usage_wrong for a month
/// that is none, errc::file_not_written, those of `state`.
[[nodiscard]] Outcome<usage::Statement> shaped_statement(const StatementShape& shape,
                                                         const Stater& state, Language language);

}  // namespace daymark::cli
