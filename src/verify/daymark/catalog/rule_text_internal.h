// A verdict of rules as people and programs read it.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "daymark/catalog/rule_judge.h"

namespace daymark::catalog {

/// {"on","standing","needs_export_licence","grounds":[…]}
[[nodiscard]] nlohmann::ordered_json verdict_json(const RuleVerdict& verdict);

/// The day with the standing, and a line for each ground.
[[nodiscard]] std::string verdict_text(const RuleVerdict& verdict,
                                       Language language = Language::english);

}  // namespace daymark::catalog
