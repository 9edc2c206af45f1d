// Renders a story as a self-contained HTML page.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/report/story.h"

namespace daymark::report {

/// The page has inline charts, an inline map and a language switch that works offline. It marks
/// each result that root on the host could have forged. The output is deterministic.
[[nodiscard]] std::string render_html(const Story& story, Language first = Language::english);

}  // namespace daymark::report
