// Prints the results of `daymark simulate` and writes their charts.
#pragma once

#include <string>

#include "common/inventory_input.h"
#include "common/options.h"
#include "common/session.h"

#include "daymark/model/impact/estimate.h"

namespace daymark::cli {

/// Writes the plot to `svg_file`, unless that is empty, then prints the answer as text or JSON.
/// Returns Exit::success; a command that has a verdict sets its own exit status. Errors:
/// errc::file_not_written and those of `answer`. errc::impact_value becomes errc::usage_wrong,
/// because it names an option. `fleet` describes the file of --inventory, if there is one.
[[nodiscard]] Outcome<Exit> print_answer(const Outcome<impact::Estimate>& answer,
                                         const std::string& svg_file, const Session& session,
                                         const InventoryReport& fleet = {});

/// Prints `summary` as the first paragraph of the text, or as the JSON field "summary".
void print_summarized(const std::string& summary, const nlohmann::ordered_json& document,
                      const std::string& text, const Session& session,
                      const InventoryReport& fleet = {});

}  // namespace daymark::cli
