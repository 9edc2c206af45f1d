// daymark gpu catalog rules: classifies chips under the export rules of a given date.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/session.h"
#include "gpu/catalog/phrases.h"

#include "daymark/catalog/rules.h"

namespace daymark::cli {

/// Adds --rules FILE, which defaults to the built-in table. `file` must outlive the command.
void add_rules_option(CLI::App& command, std::string& file);

/// The day of --on as YYYY-MM-DD. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<std::string> day_argument(const std::string& text);

/// The disclaimer in every result about export rules.
inline const std::string rules_notice(catalog_phrase::rules_notice.in(Language::english));

}  // namespace daymark::cli
