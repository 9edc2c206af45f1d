#include "daymark/inventory/census/census_print.h"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/base/time.h"
#include "daymark/inventory/census/count_labels_internal.h"
#include "daymark/inventory/census/summary_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census {

namespace {

using nlohmann::ordered_json;

constexpr std::array<std::string_view, 4> fence_words{"none", "inside", "outside", "stale"};

std::string_view word_of(Fence fence) {
  return fence_words.at(static_cast<std::size_t>(fence));
}

ordered_json time_json(const std::optional<UnixMillis>& time) {
  return time ? ordered_json(to_rfc3339(*time)) : ordered_json();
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
  out["heard"] = time_json(chip.heard);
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
    if (!internal::is_shown(count)) continue;
    std::string remark = count.honest ? internal::failures_words(*count.honest) : "";
    if (!count.is_normal) remark += remark.empty() ? "<- check" : "   <- check";
    table.add_row({internal::words_of(count.name)[0], std::to_string(count.count),
                   std::to_string(count.of), remark});
  }
  return table.str();
}

/// Describes a GPU in one line.
std::string chip_line(const CountedChip& chip) {
  const std::string& serial = chip.facts[Fact::serial];
  const std::string& uuid = chip.facts[Fact::uuid];
  std::string out = fmt::format("  {}: {}", internal::words_of(internal::why_look(chip))[0],
                                serial.empty() ? uuid : serial);
  for (const Fact fact : {Fact::model, Fact::host, Fact::site, Fact::rack})
    if (!chip.facts[fact].empty()) out += ", " + chip.facts[fact];
  if (!chip.chip.empty()) {
    out += chip.heard ? "; last attested " + internal::time_words(*chip.heard) : "; never attested";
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
  return census.since ? "since the census of " + internal::time_words(*census.since)
                      : "since each GPU was enrolled (no earlier census was saved)";
}

}  // namespace

std::string to_text(const Census& census, std::size_t rows_most) {
  std::string out =
      fmt::format("{}\nAs of {}, {}\n\n{}", internal::summary_of(census, Language::english),
                  internal::time_words(census.at), since_words(census), counts_table(census));
  for (const SilentHost& host : census.silent_hosts) {
    out += fmt::format(
        "{}: all {} GPUs are silent. This points to one common cause, not to separate failures.\n",
        host.name, host.count);
  }
  std::size_t left = 0;
  std::string rows;
  for (const CountedChip& chip : census.chips) {
    if (internal::why_look(chip).empty() || is_on_silent_host(census, chip)) continue;
    if (++left <= rows_most) rows += chip_line(chip);
  }
  if (!rows.empty()) out += "\n" + rows;
  if (left > rows_most)
    out += fmt::format("  … and {} more; use --csv FILE to list all\n", left - rows_most);
  out += "\n" + internal::rate_words(census.rate) + "\n";
  if (census.contradictions > 0) {
    out += fmt::format("{} between the inventory lists; run `daymark audit import` for details\n",
                       counted(census.contradictions, "contradiction"));
  }
  return out;
}

std::string to_json(const Census& census) {
  ordered_json out{{"at", to_rfc3339(census.at)},
                   {"since", time_json(census.since)},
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

}  // namespace daymark::census
