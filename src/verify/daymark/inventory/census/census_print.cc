#include "daymark/inventory/census/census_print.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/error_table.h"
#include "daymark/base/json.h"
#include "daymark/base/seconds.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/evidence/device_history.h"
#include "daymark/inventory/census/census.h"
#include "daymark/inventory/census/phrases_internal.h"
#include "daymark/inventory/census/summary_internal.h"
#include "daymark/inventory/list/vocabulary.h"
#include "daymark/report/chart.h"
#include "daymark/report/page.h"

namespace daymark::census {

namespace internal {
namespace {

using evidence::Basis;
using evidence::Source;

Basis basis_of_chip(const CountedChip& chip, const Census& census) {
  const UnixMillis heard = chip.heard.value_or(UnixMillis{});
  const Basis attested = Basis::reported(Source::authority, Level::host_signed, heard)
                             .judged_at(census.at, census.within);
  if (chip.is_torn) return Basis::contradicted(Source::authority, {});
  // Lists and serials are unsigned, and a GPU that is moved or installed again can appear twice.
  if (chip.is_twice)
    return Basis::differs(chip.chip.empty() ? Source::host : Source::authority, {});
  if (chip.standing == CensusStatus::shown)
    return Basis::reported(Source::host, Level::declared, {});
  return chip.standing == CensusStatus::attested ? attested : Basis::not_shown();
}

/// Each key's last attestation is an observation of its GPU.
evidence::DeviceHistory history_of(const Census& census) {
  evidence::DeviceHistory out(census.at);
  for (const CountedChip& chip : census.chips) {
    if (chip.standing == CensusStatus::away) continue;
    const UnixMillis time = std::min(chip.heard.value_or(census.at), census.at);
    out.add(std::to_string(chip.gpu),
            {evidence::DeviceClaim::identity, chip.chip, basis_of_chip(chip, census), time});
  }
  return out;
}

}  // namespace

Basis basis_of(const Census& census) {
  const auto named =
      static_cast<std::size_t>(std::ranges::count_if(census.chips, &CountedChip::is_listed));
  // A list may count GPUs without naming them. Enrolled GPUs that are in no list may be those.
  const std::size_t listed = std::max(named, census.figure("exported").count);
  const auto unlisted = census.chips.size() - named;
  Basis out = Basis::not_shown().repeated(listed - named - std::min(listed - named, unlisted));
  return out += history_of(census).total(evidence::DeviceClaim::identity);
}

std::string summary_of(const Census& census, Language language) {
  const std::string what =
      phrase::presence_as_of.format(language, evidence::minute_in_words(census.at));
  const std::string out =
      describe(basis_of(census), what, language) + evidence::full_stop(language);
  const auto after = std::ranges::count_if(census.chips, [&](const CountedChip& chip) {
    return chip.standing == CensusStatus::attested && chip.heard > census.at;
  });
  return after == 0 ? out : out + phrase::later_attestations.format(language, after);
}
}  // namespace internal

namespace {

/// Returns the label of a count.
const report::Translated& count_label(std::string_view figure) {
  static const std::map<std::string_view, report::Translated> words{
      {"exported", phrase::in_inventory_lists},
      {"enrolled", phrase::enrolled},
      {"attested", phrase::attested_recently},
      {"inside", phrase::inside_geofence},
      {"outside", phrase::outside_geofence},
      {"silent", phrase::silent},
      {"missing", phrase::only_in_lists},
      {"silent_before", phrase::silent_before},
      {"missing_before", phrase::only_in_lists_before},
      {"explained", phrase::absence_explained},
      {"shown", phrase::on_host_not_enrolled},
      {"two_places", phrase::key_in_two_locations}};
  return words.at(figure);
}

/// True if the count is printed. Counts that are usually 0 are printed only when they are not.
bool is_shown(const CensusCount& figure) {
  const bool is_rare = !figure.honest && figure.name != "two_places";
  const bool has_no_fence = figure.name == "inside" && figure.of == 0;
  return !has_no_fence && (!is_rare || figure.count > 0);
}

/// Returns a text such as "94 (72–118)".
std::string failures_text(const ExpectedFailures& honest) {
  return fmt::format("{:.{}f} ({}–{})", honest.expected, honest.expected < 10 ? 1 : 0, honest.low,
                     honest.high);
}

/// Returns a text such as "Assumed GPU failure rate is 10.6 % a year: SOURCE (DATE)".
std::string failure_rate_text(const FailureRate& rate, Language language = Language::english) {
  constexpr double percent = 100;
  std::string out = phrase::failure_rate.format(language, rate.yearly() * percent);
  if (!rate.source.empty()) out += fmt::format(": {} ({})", rate.source, rate.date);
  return out;
}

/// Returns the name of the count that explains why this GPU needs attention, or an empty string.
std::string_view attention_reason(const CountedChip& chip) {
  if (chip.is_twice) return "two_places";
  switch (chip.standing) {
    case CensusStatus::silent:
    case CensusStatus::missing:
    case CensusStatus::silent_before:
    case CensusStatus::missing_before: return name_of(chip.standing);
    case CensusStatus::attested: return chip.fence == Fence::outside ? "outside" : "";
    case CensusStatus::shown:
    case CensusStatus::away: break;
  }
  return {};
}

using nlohmann::ordered_json;

constexpr std::array<std::string_view, 4> fence_words{"none", "inside", "outside", "stale"};

std::string_view word_of(Fence fence) {
  return fence_words.at(static_cast<std::size_t>(fence));
}

ordered_json count_json(const CensusCount& figure) {
  ordered_json out{{"count", figure.count}, {"of", figure.of}, {"normal", figure.is_normal}};
  if (figure.honest) {
    out["honest_failures"] = {{"expected", figure.honest->expected},
                              {"low", figure.honest->low},
                              {"high", figure.honest->high}};
  }
  return out;
}

ordered_json chip_json(const CountedChip& chip) {
  ordered_json out{{"standing", name_of(chip.standing)}, {"chip", chip.chip}};
  for (std::size_t i = 0; i < fact_count; ++i)
    out[std::string(name_of(static_cast<Fact>(i)))] = chip.facts.texts.at(i);
  out["fence"] = word_of(chip.fence);
  out["heard"] = time_or_null(chip.heard);
  out["listed"] = chip.is_listed;
  out["two_places"] = chip.is_twice;
  out["cause"] = chip.cause;
  out["from"] = chip.from;
  return out;
}

std::string counts_table(const Census& census) {
  TextTable table({{Align::left, 34}, {Align::right, 7}, {Align::right, 8}, {.gap = 3}});
  table.add_row({"", "COUNT", "OF", "EXPECTED FAILURES"});
  for (const CensusCount& count : census.figures) {
    if (!is_shown(count)) continue;
    std::string remark = count.honest ? failures_text(*count.honest) : "";
    if (!count.is_normal) remark += remark.empty() ? "<- check" : "   <- check";
    table.add_row({count_label(count.name)[0], std::to_string(count.count),
                   std::to_string(count.of), remark});
  }
  return table.str();
}

/// Describes a GPU in one line.
std::string chip_line(const CountedChip& chip) {
  const std::string& serial = chip.facts[Fact::serial];
  const std::string& uuid = chip.facts[Fact::uuid];
  std::string out = fmt::format("  {}: {}", count_label(attention_reason(chip))[0],
                                serial.empty() ? uuid : serial);
  for (const Fact fact : {Fact::model, Fact::host, Fact::site, Fact::rack})
    if (!chip.facts[fact].empty()) out += ", " + chip.facts[fact];
  if (!chip.chip.empty()) {
    out += chip.heard ? "; last attested " + to_rfc3339_seconds(*chip.heard) : "; never attested";
  }
  if (!chip.cause.empty()) out += "; " + chip.cause;
  return out + (chip.from.empty() ? "\n" : " [" + chip.from + "]\n");
}

/// True if the line about its silent host already covers this GPU.
bool is_on_silent_host(const Census& census, const CountedChip& chip) {
  return chip.standing == CensusStatus::silent && !chip.is_twice &&
         std::ranges::find(census.silent_hosts, normal_host(chip.facts[Fact::host]),
                           &SilentHost::name) != census.silent_hosts.end();
}

std::string since_words(const Census& census) {
  return census.since ? "since the census of " + to_rfc3339_seconds(*census.since)
                      : "since each GPU was enrolled (no earlier census was saved)";
}

}  // namespace

std::string to_text(const Census& census, std::size_t rows_most) {
  std::string out =
      fmt::format("{}\nAs of {}, {}\n\n{}", internal::summary_of(census, Language::english),
                  to_rfc3339_seconds(census.at), since_words(census), counts_table(census));
  for (const SilentHost& host : census.silent_hosts) {
    out += fmt::format(
        "{}: all {} GPUs are silent. This points to one common cause, not to separate failures.\n",
        host.name, host.count);
  }
  std::size_t left = 0;
  std::string rows;
  for (const CountedChip& chip : census.chips) {
    if (attention_reason(chip).empty() || is_on_silent_host(census, chip)) continue;
    if (++left <= rows_most) rows += chip_line(chip);
  }
  if (!rows.empty()) out += "\n" + rows;
  if (left > rows_most)
    out += fmt::format("  … and {} more; use --csv FILE to list all\n", left - rows_most);
  out += "\n" + failure_rate_text(census.rate) + "\n";
  if (census.contradictions > 0) {
    out += fmt::format("{} between the inventory lists; run `daymark audit import` for details\n",
                       counted(census.contradictions, "contradiction"));
  }
  return out;
}

std::string to_json(const Census& census) {
  ordered_json out{{"at", to_rfc3339(census.at)},
                   {"since", time_or_null(census.since)},
                   {"within_s", census.within.value / 1000},
                   {"normal", census.is_normal()},
                   {"yearly_failures", census.rate.yearly()},
                   {"source", census.rate.source},
                   {"source_date", census.rate.date},
                   {"summary", internal::summary_of(census, Language::english)},
                   {"basis", to_json(internal::basis_of(census))}};
  for (const CensusCount& figure : census.figures)
    out["figures"][std::string(figure.name)] = count_json(figure);
  out["silent_hosts"] = ordered_json::array();
  for (const SilentHost& host : census.silent_hosts)
    out["silent_hosts"].push_back({{"host", host.name}, {"count", host.count}});
  out["contradictions"] = census.contradictions;
  out["chips"] = ordered_json::array();
  for (const CountedChip& chip : census.chips)
    out["chips"].push_back(chip_json(chip));
  return print_json(out, 2);
}

std::string to_csv(const Census& census) {
  std::string out = "standing,chip";
  for (std::size_t i = 0; i < fact_count; ++i)
    out.append(",").append(name_of(static_cast<Fact>(i)));
  out += ",fence,heard,listed,two_places,cause,from\r\n";
  for (const CountedChip& chip : census.chips) {
    out.append(name_of(chip.standing)).append(",").append(chip.chip);
    for (const std::string& text : chip.facts.texts)
      out.append(",").append(csv_cell(text));
    out += fmt::format(",{},{},{},{},{},{}\r\n", word_of(chip.fence),
                       chip.heard ? to_rfc3339(*chip.heard) : "", chip.is_listed ? "yes" : "no",
                       chip.is_twice ? "yes" : "no", csv_cell(chip.cause), csv_cell(chip.from));
  }
  return out;
}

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
        phrase::as_of_words.format(language_, to_rfc3339_seconds(census_.at)),
        census_.since
            ? phrase::since_last_words.format(language_, to_rfc3339_seconds(*census_.since))
            : say(phrase::since_start_words),
        say(census_.is_normal() ? phrase::verdict_normal : phrase::look_words));
    const report::Page page{.style = report::PageStyle::census,
                            .title = say(phrase::page_title),
                            .language = language_};
    return page.render(out + figures() + hosts() + chips() +
                       fmt::format("<p class=\"note\">{}</p>\n<p class=\"note\">{}</p>\n",
                                   escape(failure_rate_text(census_.rate, language_)),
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
      if (is_shown(figure)) rows += figure_row(figure);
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
        figure.is_normal ? "" : R"( class="look")", say(count_label(figure.name)), figure.count,
        figure.of, std::min(share, whole), figure.honest ? failures_text(*figure.honest) : "");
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
      if (!attention_reason(chip).empty() && ++count <= page_rows_max) rows += chip_row(chip);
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
    const std::string status = say(count_label(attention_reason(chip)));
    const std::string cause = chip.cause.empty() || chip.from.empty()
                                  ? chip.cause + chip.from
                                  : chip.cause + "; " + chip.from;
    return fmt::format(
        "<tr><td>{}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td></tr>\n", status,
        escape(facts[Fact::serial].empty() ? facts[Fact::uuid] : facts[Fact::serial]),
        escape(facts[Fact::model]), escape(place),
        chip.heard ? to_rfc3339_seconds(*chip.heard) : "", escape(cause));
  }

  const Census& census_;
  Language language_;
};

}  // namespace

std::string to_page(const Census& census, Language language) {
  return CensusPage(census, language).write();
}

}  // namespace daymark::census
