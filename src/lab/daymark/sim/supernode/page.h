// Renders a supernode simulation as a self-contained HTML page without scripts.
#pragma once

#include <string>

#include "daymark/sim/supernode/scenario.h"

namespace daymark::supernode {

/// This tag in the page's head lets the demo recognise a page that it wrote earlier.
inline constexpr std::string_view page_generator =
    R"(<meta name="generator" content="daymark demo">)";

/// Shows each step with a grid of all GPUs. States are marked with letters as well as colours, and
/// the page follows the reader's light or dark theme. Names are escaped, and the output is
/// deterministic. `proof_path` is the file named in the verification command at the end.
[[nodiscard]] std::string render_page(const ScenarioResult& account, const std::string& proof_path);

}  // namespace daymark::supernode
