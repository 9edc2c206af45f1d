// The story of a governed supernode as one page without script, network or outside reference.
#pragma once

#include <string>

#include "daymark/sim/supernode/scenario.h"

namespace daymark::supernode {

/// What stands in the page's head, by which its own file is known again.
inline constexpr std::string_view page_generator =
    R"(<meta name="generator" content="daymark demo">)";

/// Each step with all chips of the machine as cells that are told apart by letters, not by colours
/// alone; it follows the reader's choice of light or dark. Names are escaped. The same account
/// gives the same bytes. `proof_path` is the file that the command at the end checks.
[[nodiscard]] std::string render_page(const ScenarioResult& account, const std::string& proof_path);

}  // namespace daymark::supernode
