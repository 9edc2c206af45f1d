#include "daymark/base/text_width.h"

#include <algorithm>

#include <utf8proc.h>

#include "daymark/base/bytes.h"
#include "daymark/base/text.h"

namespace daymark {

namespace {

/// A grapheme cluster, which is what a terminal draws as one character.
struct Grapheme {
  std::size_t bytes = 0;
  std::size_t cells = 0;
};

std::size_t cells_of(utf8proc_int32_t code) {
  constexpr utf8proc_int32_t emoji_presentation_selector = 0xFE0F;
  const bool is_flag =
      utf8proc_get_property(code)->boundclass == UTF8PROC_BOUNDCLASS_REGIONAL_INDICATOR;
  if (is_flag || code == emoji_presentation_selector) return 2;
  return static_cast<std::size_t>(utf8proc_charwidth(code));
}

/// `text` must be valid UTF-8.
Grapheme first_grapheme(std::string_view text) {
  Grapheme out;
  utf8proc_int32_t previous = 0;
  utf8proc_int32_t state = 0;
  while (out.bytes < text.size()) {
    const ByteView rest = bytes_of(text.substr(out.bytes));
    utf8proc_int32_t code = 0;
    const auto size = utf8proc_iterate(rest.data(), std::ssize(rest), &code);
    if (out.bytes > 0 && utf8proc_grapheme_break_stateful(previous, code, &state)) break;
    out.bytes += static_cast<std::size_t>(size);
    out.cells = std::max(out.cells, cells_of(code));
    previous = code;
  }
  return out;
}

std::string padding_for(std::string_view text, std::size_t width) {
  return std::string(width - std::min(width, display_width(text)), ' ');
}

}  // namespace

std::size_t display_width(std::string_view text) {
  if (is_printable_ascii(text)) return text.size();
  const std::string safe = sanitise(text);
  std::size_t cells = 0;
  for (std::string_view rest = safe; !rest.empty();) {
    const Grapheme grapheme = first_grapheme(rest);
    cells += grapheme.cells;
    rest.remove_prefix(grapheme.bytes);
  }
  return cells;
}

std::string pad_right(std::string_view text, std::size_t width) {
  return std::string(text) + padding_for(text, width);
}

std::string pad_left(std::string_view text, std::size_t width) {
  return padding_for(text, width).append(text);
}

}  // namespace daymark
