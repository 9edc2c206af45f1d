// Checks that an untrusted SVG image is safe to insert into a page.
#pragma once

#include <string_view>

namespace daymark::report {

/// True if `text` is one well-formed SVG image that uses only the elements and attributes that this
/// module writes. It then has no script, style sheet, link, event handler or external resource. The
/// check is stricter than XML: it rejects comments, CDATA sections, processing instructions,
/// doctypes and attributes that are not in double quotes.
[[nodiscard]] bool is_inert_svg(std::string_view text);

}  // namespace daymark::report
