#include "daymark/report/page.h"

#include <array>

#include "daymark/report/phrases_internal.h"

namespace daymark::report {

/// CMake generates the definition from report.css.
extern const std::string_view report_css;

namespace {

constexpr std::array page_languages{Language::english, Language::simplified_chinese,
                                    Language::traditional_chinese};

constexpr std::string_view language_script = R"(<script>
const buttons = document.querySelectorAll('nav button');
function show(language) {
  document.body.dataset.lang = language;
  document.documentElement.lang = language;
  for (const button of buttons) button.setAttribute('aria-pressed', button.dataset.to === language);
}
for (const button of buttons) button.addEventListener('click', () => show(button.dataset.to));
show(document.body.dataset.lang);
</script>)";

/// The sections of report.css that list this page.
std::string style_sheet(PageStyle style) {
  constexpr std::array names{" story ",  " usage ",     " dossier ", " stocktake ",
                             " census ", " supernode ", " threats "};
  constexpr std::string_view marker = "\n/* pages:";
  std::string out;
  for (std::size_t at = report_css.find(marker); at != std::string_view::npos;) {
    const std::size_t rules = report_css.find('\n', at + 1);
    const std::size_t next = report_css.find(marker, rules);
    if (report_css.substr(at, rules - at).contains(names.at(static_cast<std::size_t>(style))))
      out += report_css.substr(rules, next - rules);
    at = next;
  }
  return out;
}

std::string language_buttons() {
  std::string out = "<nav>";
  for (const Language language : page_languages) {
    out += fmt::format(R"(<button type="button" data-to="{}">{}</button>)", language_tag(language),
                       phrase::language_name.in(language));
  }
  return out + "</nav>\n";
}

std::string heading_cells(std::string_view attributes, std::initializer_list<Phrase> titles,
                          Language language) {
  std::string out;
  for (const Phrase& title : titles)
    out += fmt::format("<th{}>{}</th>", attributes, escape(title.in(language)));
  return out;
}

}  // namespace

std::string Page::render(std::string_view body_html) const {
  const std::string_view tag = language_tag(language);
  const std::string out = fmt::format(
      "<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\">{}"
      "<meta name=\"viewport\" content=\"width=device-width,initial-scale=1\">"
      "<title>{}</title><style>{}</style></head>\n",
      tag, head_html, escape(title), style_sheet(style));
  if (!has_language_switch)
    return out + fmt::format("<body><main>\n{}</main></body></html>\n", body_html);
  return out + fmt::format("<body data-lang=\"{}\"><main>\n{}{}</main>{}</body></html>\n", tag,
                           language_buttons(), body_html, language_script);
}

std::string_view language_tag(Language language) {
  constexpr std::array tags{"en", "zh-Hans", "zh-Hant"};
  return tags.at(static_cast<std::size_t>(language));
}

std::string translated_html(const Translated& text) {
  if (text[0] == text[1] && text[0] == text[2]) return escape(text[0]);
  std::string out;
  for (const Language language : page_languages) {
    out += fmt::format(R"(<span data-l="{0}" lang="{0}">{1}</span>)", language_tag(language),
                       escape(in_language(text, language)));
  }
  return out;
}

std::string heading_html(std::string_view title_html) {
  return fmt::format("<h2>{}</h2>\n", title_html);
}

std::string list_html(std::span<const std::string> items) {
  std::string out = "<ul>";
  for (const std::string& item : items)
    out += "<li>" + escape(item) + "</li>\n";
  return out + "</ul>\n";
}

std::string columns_html(std::initializer_list<Phrase> titles, Language language) {
  return heading_cells("", titles, language);
}

std::string number_columns_html(std::initializer_list<Phrase> titles, Language language) {
  return heading_cells(" class=\"n\"", titles, language);
}

std::string table_html(std::string_view head_html, std::string_view rows_html,
                       std::string_view footer_html) {
  const std::string footer =
      footer_html.empty() ? "" : fmt::format("\n<tfoot>{}</tfoot>", footer_html);
  return fmt::format(
      "<div class=\"table\"><table><thead><tr>{}</tr></thead>\n<tbody>{}</tbody>{}</table></div>\n",
      head_html, rows_html, footer);
}

}  // namespace daymark::report
