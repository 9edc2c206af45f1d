// Builds the self-contained HTML pages of all reports. Their style sheet is report.css.
//
// An argument whose name ends in `html` is inserted as it is. Pass other text through escape().
#pragma once

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>

#include "daymark/base/phrase.h"
#include "daymark/report/svg.h"

namespace daymark::report {

/// Selects the sections of report.css that a page contains.
enum class PageStyle : std::uint8_t {
  story,
  usage,
  dossier,
  stocktake,
  census,
  supernode,
  threats
};

struct Page {
  PageStyle style;
  std::string title;  ///< Plain text, for the browser's title bar.
  Language language = Language::english;
  /// Adds buttons and a script that choose among the texts written with translated_html().
  bool has_language_switch = false;
  std::string_view head_html = {};  // NOLINT(readability-redundant-member-init)

  /// Returns the whole document. It refers to no other file and is deterministic.
  [[nodiscard]] std::string render(std::string_view body_html) const;
};

/// Returns "en", "zh-Hans" or "zh-Hant".
[[nodiscard]] std::string_view language_tag(Language language);

/// Escapes the text in all three languages, for a page with a language switch.
[[nodiscard]] std::string translated_html(const Translated& text);

[[nodiscard]] std::string heading_html(std::string_view title_html);

/// An unordered list of plain texts, which are escaped.
[[nodiscard]] std::string list_html(std::span<const std::string> items);

/// Column headings. Those of numbers are aligned to the right, like cells of the class "n".
[[nodiscard]] std::string columns_html(std::initializer_list<Phrase> titles, Language language);
[[nodiscard]] std::string number_columns_html(std::initializer_list<Phrase> titles,
                                              Language language);

/// A table in a frame that scrolls sideways. The head is a list of <th> elements, and the other
/// arguments are lists of <tr> elements.
[[nodiscard]] std::string table_html(std::string_view head_html, std::string_view rows_html,
                                     std::string_view footer_html = {});

}  // namespace daymark::report
