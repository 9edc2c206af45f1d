#include "daymark/report/statement_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/report/page.h"
#include "daymark/usage/billing/phrases_internal.h"

namespace daymark::report {

namespace {

namespace statement_phrase = billing::phrase;

/// The classes in report.css for allocated, free and unmetered time.
constexpr std::array state_colours{0, 5, 3};

std::string segment_html(Millis span, Millis whole, int colour, std::string_view side) {
  if (span == Millis{}) return {};
  const double percent = static_cast<double>(span.value) / static_cast<double>(whole.value) * 100;
  return fmt::format(R"(<i class="c{}" style="{}:{:.2f}%"></i>)", colour, side, percent);
}

std::string days_html(const billing::Statement& statement, Language language) {
  const billing::Period& period = statement.scope.period;
  Millis most;
  for (const billing::GpuTime& day : statement.days)
    most = std::max(most, day.in_fleet());
  std::string out = fmt::format(R"(<figure><div class="soft">{:.1f} h</div><div class="days">)",
                                usage::hours_in(most));
  for (std::size_t i = 0; i < statement.days.size(); ++i) {
    const billing::GpuTime& day = statement.days[i];
    out += fmt::format(R"(<span title="{}: {:.1f} h">{}{}{}</span>)", period.date_of(i),
                       usage::hours_in(day.allocated),
                       segment_html(day.allocated, most, state_colours[0], "height"),
                       segment_html(day.free, most, state_colours[1], "height"),
                       segment_html(day.unmetered, most, state_colours[2], "height"));
  }
  out += fmt::format(R"(</div><div class="ends soft"><span>{}</span><span>{}</span></div>)",
                     period.date_of(0), period.date_of(period.days() - 1));
  if (statement.account) return out + "</figure>\n";
  out += "<figcaption>";
  for (std::size_t i = 0;
       const Phrase& state :
       {statement_phrase::allocated, statement_phrase::free, statement_phrase::unmetered})
    out += fmt::format(R"(<i class="c{}"></i>{})", state_colours.at(i++), state.in(language));
  return out + "</figcaption></figure>\n";
}

/// `rows` are the cells of the table, with its heading first.
std::string largest_html(const billing::Table& table,
                         std::span<const std::vector<std::string>> rows) {
  constexpr std::size_t bars_max = 12;
  std::vector<std::pair<Millis, std::size_t>> lines;
  for (std::size_t i = 0; i < table.lines.size(); ++i) {
    if (table.lines[i].state == billing::State::allocated)
      lines.emplace_back(table.lines[i].use.held, i);
  }
  std::ranges::stable_sort(lines, std::greater{}, &std::pair<Millis, std::size_t>::first);
  lines.resize(std::min(lines.size(), bars_max));
  std::string out;
  for (const auto& [held, index] : lines) {
    const auto names = std::span(rows[index + 1]).subspan(1, table.columns.size());
    out += fmt::format(R"(<div class="bar"><b>{}</b><span>{}</span><u>{:.1f} h</u></div>)",
                       escape(fmt::format("{}", fmt::join(names, ", "))),
                       segment_html(held, lines.front().first, state_colours[0], "width"),
                       usage::hours_in(held));
  }
  return out.empty() ? out : "<figure>" + out + "</figure>\n";
}

std::string cells_html(std::span<const std::string> cells, std::string_view tag,
                       std::size_t names) {
  std::string out;
  for (std::size_t i = 0; i < cells.size(); ++i) {
    out +=
        fmt::format("<{0}{1}>{2}</{0}>", tag, i > names ? R"( class="n")" : "", escape(cells[i]));
  }
  return out;
}

}  // namespace

std::string render_statement_page(const billing::Statement& statement,
                                  const std::string& proof_file, Language language) {
  const billing::Table& table = statement.tables.front();
  const std::vector<std::vector<std::string>> rows = cells_of(statement, table, language);
  const auto row_html = [&](const std::vector<std::string>& row) {
    return "<tr>" + cells_html(row, "td", table.columns.size()) + "</tr>\n";
  };
  const Page page{.style = PageStyle::usage,
                  .title = statement_phrase::page_title.format(language) +
                           (statement.account ? ": " + *statement.account : ""),
                  .language = language};
  std::string out = fmt::format("<h1>{}</h1>\n<p class=\"lead\">{}</p>\n", escape(page.title),
                                escape(summary_of(statement, language)));
  out += heading_html(statement_phrase::by_day_title.in(language)) + days_html(statement, language);
  if (const std::string bars = largest_html(table, rows); !bars.empty())
    out += heading_html(statement_phrase::largest_title.in(language)) + bars;
  std::string body;
  for (std::size_t i = 1; i + 1 < rows.size(); ++i)
    body += row_html(rows[i]);
  out +=
      heading_html(statement_phrase::table_title.in(language)) +
      table_html(cells_html(rows.front(), "th", table.columns.size()), body, row_html(rows.back()));
  out += heading_html(statement_phrase::notes_title.in(language)) +
         list_html(notes_of(statement, language));
  return page.render(
      out +
      fmt::format("<p>{}</p>\n<p><code>daymark verify usage {} --trust FINGERPRINT</code></p>\n",
                  escape(statement_phrase::how_to_verify.format(language)), escape(proof_file)));
}

}  // namespace daymark::report
