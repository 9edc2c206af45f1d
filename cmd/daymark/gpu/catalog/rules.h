// What `daymark gpu catalog rules` shares with `daymark simulate licence`.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/base/phrase.h"
#include "daymark/catalog/rules.h"

namespace daymark::cli {

namespace catalog_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "gpu/catalog/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace catalog_phrase

/// Adds --export-rules FILE, which defaults to the built-in table. `file` must outlive the command.
void add_rules_option(CLI::App& command, std::string& file);

/// The day of --as-of as YYYY-MM-DD. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<std::string> day_argument(const std::string& text);

/// The disclaimer in every result about export rules.
inline const std::string rules_notice(catalog_phrase::rules_notice.in(Language::english));

}  // namespace daymark::cli
