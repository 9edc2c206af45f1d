#include "daymark/report/usage_page.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/report/page.h"
#include "daymark/report/phrases_internal.h"
#include "daymark/usage/statement_columns.h"

namespace daymark::report {

namespace {

using usage::hours_of;
using usage::kilowatt_hours_of;
using usage::Statement;
using usage::StatementColumn;
using usage::StatementLine;

/// By StatementColumn::name.
const std::map<std::string_view, Phrase> column_titles{
    {"month", phrase::month_column},     {"chip", phrase::chip_column},
    {"job", phrase::job_column},         {"user", phrase::user_column},
    {"account", phrase::account_column}, {"partition", phrase::partition_column},
    {"program", phrase::program_column}, {"host", phrase::usage_host_column}};

Phrase coverage_summary(const Statement& table) {
  if (table.is_proven()) return phrase::proven_text;
  const bool is_covered = std::ranges::all_of(table.chips, &usage::ChipCoverage::is_proven);
  return is_covered ? phrase::partial_text : phrase::unproven_text;
}

/// The hours in one bar, by GPU name.
using Bar = std::map<std::string, double>;

class UsageWriter {
 public:
  UsageWriter(const UsagePage& page, Language language) : page_(page), language_(language) {
    for (const StatementLine& line : page.plot.lines)
      colours_.try_emplace(line.chip, 0);
    for (std::size_t next = 0; auto& [chip, colour] : colours_)
      colour = next++ % 8;
  }

  [[nodiscard]] std::string write() const {
    const Statement& table = page_.table;
    std::string out =
        fmt::format("<h1>{}{}{}</h1>\n<p class=\"lead\">{:.1f} h, {:.1f} kWh. {}</p>\n",
                    say(phrase::usage_title), table.options.month.empty() ? "" : ": ",
                    escape(table.options.month), hours_of(table.total),
                    kilowatt_hours_of(table.total), say(coverage_summary(table)));
    if (!page_.notes.empty()) out += list_html(page_.notes);
    out += bars(phrase::by_month_title, &StatementLine::month) +
           bars(phrase::by_chip_title, &StatementLine::chip);
    const Page page{
        .style = PageStyle::usage, .title = say(phrase::usage_title), .language = language_};
    return page.render(out + lines() + refusals() + openings() + coverage());
  }

 private:
  [[nodiscard]] std::string say(const Phrase& text) const { return text.format(language_); }

  /// The chart by month is omitted for a single month, because it would repeat the chart by GPU.
  [[nodiscard]] std::string bars(const Phrase& title, std::string StatementLine::* by) const {
    std::map<std::string, Bar> all;
    for (const StatementLine& line : page_.plot.lines)
      all[line.*by][line.chip] += hours_of(line.use);
    if (all.size() < 2 && by == &StatementLine::month) return {};
    double most = 0;
    for (const auto& [name, bar] : all)
      most = std::max(most, length_of(bar));
    std::string out = heading_html(say(title)) + "<figure>";
    for (const auto& [name, bar] : all)
      out += bar_html(name, bar, most);
    return out + (by == &StatementLine::month ? legend() : "") + "</figure>\n";
  }

  [[nodiscard]] static double length_of(const Bar& bar) {
    double out = 0;
    for (const auto& [chip, hours] : bar)
      out += hours;
    return out;
  }

  [[nodiscard]] std::string bar_html(const std::string& name, const Bar& bar, double most) const {
    std::string out = fmt::format("<div class=\"bar\"><b>{}</b><span>", escape(name));
    for (const auto& [chip, hours] : bar) {
      out += fmt::format(R"(<i class="c{}" style="width:{:.2f}%" title="{}: {:.1f} h"></i>)",
                         colours_.at(chip), most > 0 ? hours / most * 100 : 0, escape(chip), hours);
    }
    return out + fmt::format("</span><u>{:.1f} h</u></div>\n", length_of(bar));
  }

  [[nodiscard]] std::string legend() const {
    if (colours_.size() < 2) return {};
    std::string out = "<figcaption>";
    for (const auto& [chip, colour] : colours_)
      out += fmt::format(R"(<i class="c{}"></i>{})", colour, escape(chip));
    return out + "</figcaption>";
  }

  [[nodiscard]] std::string lines() const {
    const std::vector<StatementColumn> columns = columns_asked(page_.table.options);
    std::string head;
    for (const StatementColumn& column : columns)
      head += columns_html({column_titles.at(column.name)}, language_);
    head += number_columns_html(
        {phrase::hours_column, phrase::kwh_column, phrase::low_column, phrase::high_column},
        language_);
    std::string out;
    for (const StatementLine& line : page_.table.lines) {
      out += "<tr>";
      for (const StatementColumn& column : columns)
        out += fmt::format("<td>{}</td>", named(line.*column.text));
      out += usage_cells(line.use);
    }
    const std::string total = fmt::format("<tr><td colspan=\"{}\">{}</td>{}", columns.size(),
                                          say(phrase::total_text), usage_cells(page_.table.total));
    return heading_html(say(phrase::table_title)) + table_html(head, out, total);
  }

  /// For a record without a label, only the GPU and the time are shown.
  [[nodiscard]] std::string refusals() const {
    const Statement& table = page_.table;
    if (table.refusals.empty()) return {};
    const std::string head = columns_html(
        {phrase::time_column, phrase::chip_column, phrase::user_column, phrase::program_column,
         phrase::process_column, phrase::device_column, phrase::times_column, phrase::group_column},
        language_);
    std::string out;
    for (const usage::StatementRefusal& one : table.refusals) {
      const usage::RefusedAttempt& what = one.what;
      out += fmt::format("<tr><td>{}</td><td>{}</td>", to_rfc3339(what.when), escape(one.chip));
      for (const std::string& text :
           {what.user, what.program, what.process == 0 ? "" : std::to_string(what.process),
            what.device, what.times == 0 ? "" : std::to_string(what.times), what.group})
        out += fmt::format("<td>{}</td>", escape(text));
      out += "</tr>\n";
    }
    return heading_html(say(phrase::refused_title)) + table_html(head, out);
  }

  [[nodiscard]] std::string openings() const {
    if (page_.table.openings.empty()) return {};
    const std::string head =
        columns_html({phrase::time_column, phrase::opening_end_column, phrase::chip_column,
                      phrase::user_column, phrase::opening_reason_column},
                     language_);
    std::string out;
    for (const auto& [chip, what] : page_.table.openings) {
      const std::string until = what.until == UnixMillis{} ? "" : to_rfc3339(what.until);
      out += "<tr>";
      for (const std::string& text : {to_rfc3339(what.from), until, chip, what.user, what.reason})
        out += fmt::format("<td>{}</td>", escape(text));
      out += "</tr>\n";
    }
    return heading_html(say(phrase::openings_title)) + table_html(head, out);
  }

  [[nodiscard]] std::string named(const std::string& text) const {
    if (text.empty()) return "<em>" + say(phrase::no_job_text) + "</em>";
    return text == usage::not_known ? "<em>" + say(phrase::not_known_text) + "</em>" : escape(text);
  }

  [[nodiscard]] static std::string usage_cells(const ledger::Sums& use) {
    return fmt::format(R"(<td class="n">{:.2f}</td><td class="n">{:.3f}</td><td class="n">{}</td>)"
                       R"(<td class="n">{}</td></tr>)",
                       hours_of(use), kilowatt_hours_of(use), use.ops_low.value,
                       use.ops_high.value);
  }

  [[nodiscard]] std::string coverage() const {
    std::vector<std::string> items;
    for (const usage::ChipCoverage& chip : page_.table.chips) {
      const Phrase& text = chip.is_proven ? phrase::covers_text : phrase::doubtful_text;
      items.push_back(text.format(language_, chip.name, chip.kept, chip.counted));
    }
    return heading_html(say(phrase::covered_title)) + list_html(items);
  }

  const UsagePage& page_;
  Language language_;
  std::map<std::string, std::size_t> colours_;  ///< By GPU name.
};

}  // namespace

std::string render_usage_page(const UsagePage& page, Language language) {
  return UsageWriter(page, language).write();
}

}  // namespace daymark::report
