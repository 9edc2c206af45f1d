// daymark catalog rules: what a chip was under the export rules of a day, and why.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/catalog/rules.h"

namespace daymark::cli {

void add_catalog_rules(CLI::App& family, Session& session);

/// Adds --rules FILE, by default the table that the program ships; `file` must outlive the command.
void add_rules_option(CLI::App& command, std::string& file);

/// The day of --on as YYYY-MM-DD. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<std::string> day_argument(const std::string& text);

/// What every answer about rules says of itself.
inline constexpr const char* rules_notice =
    "Arithmetic with published specifications and thresholds, not legal advice.";

}  // namespace daymark::cli
