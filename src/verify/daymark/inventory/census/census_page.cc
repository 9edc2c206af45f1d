// Renders a census as a self-contained HTML page.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/inventory/census/census_print.h"
#include "daymark/inventory/census/count_labels_internal.h"
#include "daymark/inventory/census/phrases_internal.h"
#include "daymark/inventory/census/summary_internal.h"
#include "daymark/report/page.h"

namespace daymark::census {

namespace {

using report::escape;

constexpr std::size_t page_rows_max = 1000;

class CensusPage {
 public:
  CensusPage(const Census& census, Language language) : census_(census), language_(language) {}

  [[nodiscard]] std::string write() const {
    const std::string out = fmt::format(
        "<h1>{}</h1>\n<p><b>{}</b></p>\n<p class=\"lead\">{} {} {}</p>\n", say(phrase::page_title),
        escape(internal::summary_of(census_, language_)),
        phrase::as_of_words.format(language_, internal::time_words(census_.at)),
        census_.since
            ? phrase::since_last_words.format(language_, internal::time_words(*census_.since))
            : say(phrase::since_start_words),
        say(census_.is_normal() ? phrase::verdict_normal : phrase::look_words));
    const report::Page page{.style = report::PageStyle::census,
                            .title = say(phrase::page_title),
                            .language = language_};
    return page.render(out + figures() + hosts() + chips() +
                       fmt::format("<p class=\"note\">{}</p>\n<p class=\"note\">{}</p>\n",
                                   escape(internal::rate_words(census_.rate, language_)),
                                   say(phrase::accuses_nobody)));
  }

 private:
  [[nodiscard]] std::string say(const Translated& text) const {
    return in_language(text, language_);
  }

  [[nodiscard]] std::string figures() const {
    const std::string head =
        "<th></th>" +
        report::number_columns_html({phrase::count_head, phrase::of_head}, language_) +
        "<th></th>" + report::columns_html({phrase::failures_head}, language_);
    std::string rows;
    for (const CensusCount& figure : census_.figures)
      if (internal::is_shown(figure)) rows += figure_row(figure);
    return report::table_html(head, rows);
  }

  [[nodiscard]] std::string figure_row(const CensusCount& figure) const {
    constexpr double whole = 100;
    const double share =
        figure.of == 0 ? 0
                       : static_cast<double>(figure.count) / static_cast<double>(figure.of) * whole;
    return fmt::format(
        R"(<tr{}><td>{}</td><td class="n">{}</td><td class="n">{}</td>)"
        R"(<td><span class="bar"><i style="width:{:.2f}%"></i></span></td><td>{}</td></tr>)"
        "\n",
        figure.is_normal ? "" : R"( class="look")", say(internal::words_of(figure.name)),
        figure.count, figure.of, std::min(share, whole),
        figure.honest ? internal::failures_words(*figure.honest) : "");
  }

  [[nodiscard]] std::string hosts() const {
    if (census_.silent_hosts.empty()) return {};
    std::vector<std::string> items;
    items.reserve(census_.silent_hosts.size());
    for (const SilentHost& host : census_.silent_hosts)
      items.push_back(phrase::host_words.format(language_, host.name, host.count));
    return report::heading_html(say(phrase::hosts_title)) + report::list_html(items);
  }

  [[nodiscard]] std::string chips() const {
    std::string rows;
    std::size_t count = 0;
    for (const CountedChip& chip : census_.chips)
      if (!internal::why_look(chip).empty() && ++count <= page_rows_max) rows += chip_row(chip);
    if (count == 0) return {};
    const std::string head = report::columns_html(
        {phrase::state_heading, phrase::serial_heading, phrase::model_heading,
         phrase::location_heading, phrase::attested_heading, phrase::reason_heading},
        language_);
    std::string out =
        report::heading_html(say(phrase::chips_title)) + report::table_html(head, rows);
    if (count > page_rows_max) {
      out += "<p class=\"note\">" + phrase::rest_words.format(language_, count - page_rows_max) +
             "</p>\n";
    }
    return out;
  }

  [[nodiscard]] std::string chip_row(const CountedChip& chip) const {
    const Facts& facts = chip.facts;
    std::string place;
    for (const Fact fact : {Fact::site, Fact::rack, Fact::host})
      if (!facts[fact].empty()) place += (place.empty() ? "" : ", ") + facts[fact];
    const std::string status = say(internal::words_of(internal::why_look(chip)));
    const std::string cause = chip.cause.empty() || chip.from.empty()
                                  ? chip.cause + chip.from
                                  : chip.cause + "; " + chip.from;
    return fmt::format(
        "<tr><td>{}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td></tr>\n", status,
        escape(facts[Fact::serial].empty() ? facts[Fact::uuid] : facts[Fact::serial]),
        escape(facts[Fact::model]), escape(place),
        chip.heard ? internal::time_words(*chip.heard) : "", escape(cause));
  }

  const Census& census_;
  Language language_;
};

}  // namespace

std::string to_page(const Census& census, Language language) {
  return CensusPage(census, language).write();
}

}  // namespace daymark::census
