#include <algorithm>
#include <limits>
#include <map>
#include <spanstream>
#include <utility>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/host_list.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/table/table_header_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {

namespace {

/// This separator does not occur in text, so every line is one cell.
constexpr char one_column_separator = '\x1F';

/// A heading of clush repeats its lines for each host.
constexpr std::size_t host_lines_max = 4'000'000;

/// Splits at runs of at least `gap` spaces.
RowCells split_at_gaps(std::string_view line, std::size_t gap) {
  const std::string_view spaces = std::string_view("  ").substr(0, gap);
  RowCells out;
  for (line = trim(line); !line.empty();) {
    const std::size_t end = std::min(line.find(spaces), line.size());
    out.push_back(line.substr(0, end));
    line = trim(line.substr(end));
  }
  return out;
}

/// Gives each word of a line to the column below whose name it begins.
RowCells split_by_position(std::string_view line, const std::vector<std::size_t>& starts) {
  if (RowCells out = split_at_gaps(line, 2); out.size() == starts.size()) return out;
  RowCells out(starts.size());
  for (const std::string_view word : split_at_gaps(line, 1)) {
    const auto at = static_cast<std::size_t>(word.begin() - line.begin());
    const auto next = std::ranges::upper_bound(starts.begin() + 1, starts.end(), at);
    std::string_view& cell = out[static_cast<std::size_t>(next - starts.begin()) - 1];
    cell = std::string_view(cell.empty() ? word.begin() : cell.begin(), word.end());
  }
  return out;
}

/// Returns where the names in a header begin, or nothing if it is one name such as "GPU serial".
std::vector<std::size_t> starts_of_names(std::string_view header, std::size_t words_below) {
  RowCells names = split_at_gaps(header, is_rule_row(header) ? 1 : 2);
  if (names.size() == 1) {
    names = split_at_gaps(header, 1);
    const auto is_separate = [](std::string_view name) {
      const ColumnRole role = label_of(name).role;
      return role != ColumnRole::none && role != ColumnRole::bare_gpu;
    };
    if (names.size() != words_below || std::ranges::count_if(names, is_separate) < 2) return {};
  }
  std::vector<std::size_t> out;
  for (const std::string_view name : names)
    out.push_back(static_cast<std::size_t>(name.begin() - header.begin()));
  return out;
}

/// Returns the size of the markup of Markdown, HTML or a terminal at the start of `rest`, and
/// appends the text that it stands for.
std::size_t take_markup(std::string_view rest, std::string& out) {
  if (rest.starts_with('<') && rest.contains('>') &&
      is_listed_word(ascii_lower(rest.substr(1, rest.find_first_of(" />", 2) - 1)),
                     "br div /div span /span b /b a /a")) {
    out += starts_with_ignore_case(rest, "<br") ? "\n" : "";
    return rest.find('>') + 1;
  }
  const auto through = [&](std::size_t at) { return std::min(at, rest.size() - 1) + 1; };
  if (rest.starts_with("[^")) return through(rest.find(']'));
  const std::size_t close =
      rest.starts_with('[') ? std::min(rest.find(']'), rest.size()) : rest.size();
  if (rest.substr(close).starts_with("](http") || rest.substr(close).starts_with("](#")) {
    out += rest.substr(1, close - 1);
    return through(rest.find(')', close));
  }
  if (rest.starts_with("\x1b[")) return through(rest.find_first_not_of("0123456789;", 2));
  if (rest.starts_with("**")) return 2;
  return rest[0] == '`' || rest.starts_with("\\*") || rest.starts_with("\\_") ? 1 : 0;
}

/// Removes markup, and unusual spaces around a cell.
std::string bare_cell(std::string_view cell) {
  std::string out;
  while (!cell.empty()) {
    const std::size_t size = take_markup(cell, out);
    if (size == 0) out += cell[0];
    cell.remove_prefix(std::max(size, 1UZ));
  }
  std::string_view bare = trim(out);
  for (const std::string_view space : {"\u00A0", "\u3000", "\u200B", "\uFEFF"}) {
    while (bare.starts_with(space) || bare.ends_with(space)) {
      bare =
          trim(bare.substr(bare.starts_with(space) ? space.size() : 0, bare.size() - space.size()));
    }
  }
  return std::string(bare);
}

/// If `line` is at the start of a heading of `clush -b`, it moves to its end and returns the hosts.
std::vector<std::string> take_clush_heading(ToolLines& line) {
  ToolLines next = line;
  if (!is_heading_rule(line.original()) || !next.next()) return {};
  std::vector<std::string> hosts = hosts_in_heading(next.original());
  if (hosts.empty() || !next.next() || !is_heading_rule(next.original())) return {};
  line = next;
  return hosts;
}

template <class Fits>
std::string_view take_line_prefix(std::string_view& rest, const Fits& fits) {
  const std::size_t colon = rest.find(": ");
  const std::string_view prefix =
      colon == std::string_view::npos ? "" : trim(rest.substr(0, colon));
  if (prefix.empty() || prefix.find_first_of(",;|\t\"") != std::string_view::npos || !fits(prefix))
    return {};
  rest.remove_prefix(colon + 2);
  return prefix;
}

bool may_be_host_prefix(std::string_view word) {
  return !word.contains(' ') && !word.contains('@') && label_of(word).role != ColumnRole::serial &&
         !is_tool_message(std::string(word) + ":");
}

bool is_serial_prefix(std::string_view words) {
  return is_listed_word(spelling_key(words), "serialnumber productserial");
}

/// Removes the "HOST: " of pdsh and the headings of `clush -b`, and a label such as "Serial :" that
/// grep has left. `hosts` gets the host of each line. The result is empty if there is none of this.
std::string without_prefixes(std::string_view text, std::vector<std::string>& hosts) {
  std::string out;
  std::vector<std::string> heading;
  std::size_t removed = 0;
  const std::string_view head = text.substr(0, 4096);
  if (!head.contains(": ") && !head.contains("---------------")) return out;
  for (ToolLines line(text); line.next();) {
    if (std::vector<std::string> named = take_clush_heading(line); !named.empty()) {
      heading = std::move(named);
      continue;
    }
    std::string_view rest = line.original();
    const std::string_view host = take_line_prefix(rest, may_be_host_prefix);
    (void)take_line_prefix(rest, is_serial_prefix);
    removed += static_cast<std::size_t>(rest.size() < line.original().size() || !heading.empty());
    out.append(std::max<std::size_t>(line.number() - 1, hosts.size()) - hosts.size(), '\n');
    hosts.resize(std::max<std::size_t>(hosts.size(), line.number() - 1));
    // Hosts with the same output share a heading.
    if (heading.empty()) hosts.emplace_back(host);
    hosts.insert(hosts.end(), heading.begin(), heading.end());
    for (std::size_t i = 0; i < std::max(heading.size(), 1UZ); ++i)
      out.append(rest).append("\n");
    if (hosts.size() > host_lines_max ||
        (line.number() >= head_lines_max && 2 * removed < line.number()))
      break;
  }
  if (2 * removed > static_cast<std::size_t>(std::ranges::count(text, '\n')) || !heading.empty())
    return out;
  hosts.clear();
  return {};
}

std::size_t aligned_header_score(std::string_view line, const std::vector<std::size_t>& starts) {
  return starts.size() > 1 ? header_score(split_by_position(line, starts)) : 0;
}

}  // namespace

struct TableGrid::Splitting {
  char separator = ',';
  std::vector<std::size_t> starts = {};  ///< Where the columns begin if spaces separate them.
};

/// The line that looks most like a header decides, because a title may have other punctuation.
TableGrid::Splitting TableGrid::splitting_of(std::string_view text) {
  std::ispanstream input{std::span<const char>(text)};
  TableReader reader(input);
  RowCells cells;
  Splitting best{one_column_separator};
  std::size_t best_score = 0;
  std::map<char, std::size_t> votes;
  std::string above;
  std::pair<char, std::size_t> header_above{'\0', 0};
  const auto consider = [&](Splitting splitting, std::size_t score) {
    if (score > best_score) best = std::move(splitting);
    best_score = std::max(score, best_score);
  };
  for (std::size_t row = 0; row < header_rows_max; ++row, reader.forget_separator()) {
    if (!reader.next_or_damaged(cells).value_or(false)) break;
    // An empty row above may have decided the reader's separator, so the row is split again.
    std::ispanstream row_input{std::span<const char>(reader.text())};
    TableReader alone(row_input);
    if (reader.damage() != RowDamage::none || !alone.next(cells).value_or(false)) continue;
    const bool has_spaces = alone.separator() == ' ';
    // The top border of a table in reStructuredText marks its columns.
    if (best_score == 0 && cells.size() > 1 && trim(reader.text(), "= ").empty())
      return {' ', starts_of_names(reader.text(), 0)};
    ++votes[alone.separator()];
    const std::string previous = std::exchange(above, {});
    if (has_spaces) {
      const auto starts = starts_of_names(previous, cells.size());
      consider({' ', starts}, 2 * aligned_header_score(previous, starts));
      above = reader.text();
      consider({one_column_separator}, std::min(header_score({above}), 1UZ));
    }
    // A separator is more likely if the next line has it too.
    if (reader.text().contains(header_above.first))
      consider({header_above.first}, 2 * header_above.second);
    header_above = {alone.separator(), has_spaces ? 0 : header_score(cells)};
    consider({header_above.first}, header_above.second);
  }
  if (best_score > 0 || votes.empty()) return best;
  const char most =
      std::ranges::max_element(votes, {}, [](const auto& vote) { return vote.second; })->first;
  return {most == ' ' ? one_column_separator : most};
}

Outcome<TableGrid> TableGrid::of_text(std::string_view text) {
  TableGrid out;
  const std::string plain = without_prefixes(text, out.hosts_);
  if (out.hosts_.size() > host_lines_max)
    return refuse(errc::csv_malformed, "", "the hosts have more than 4 million lines");
  if (!plain.empty()) text = plain;
  DAYMARK_CHECK(out.load(text, splitting_of(text)));
  return out;
}

Outcome<TableGrid> TableGrid::of_sheet(workbook::Sheet sheet) {
  TableGrid out;
  out.sheet_ = sanitise(sheet.name);
  out.merged_ = std::move(sheet.merged);
  DAYMARK_CHECK(out.load(sheet.text, {}));
  return out;
}

Outcome<void> TableGrid::load(std::string_view text, const Splitting& splitting) {
  constexpr std::size_t shown_of_damage = 200;
  if (text.size() >= std::numeric_limits<std::uint32_t>::max())
    return refuse(errc::csv_malformed, "", "the table is larger than 4 GiB");
  std::ispanstream input{std::span<const char>(text)};
  TableReader reader(input);
  reader.set_separator(splitting.separator);
  characters_.reserve(text.size());
  RowCells cells;
  while (true) {
    DAYMARK_TRY(const bool more, about(reader.next_or_damaged(cells), ""));
    if (!more) return {};
    const bool is_damaged = reader.damage() != RowDamage::none;
    const bool is_aligned = !splitting.starts.empty() && cells.size() != splitting.starts.size();
    if (is_damaged) {
      cells = {utf8_prefix(reader.text(), shown_of_damage)};
    } else if (is_aligned) {
      cells = split_by_position(reader.text(), splitting.starts);
    }
    add_row(reader.line(), cells);
    rows_.back().is_damaged = is_damaged;
  }
}

void TableGrid::add_row(std::uint64_t line, const RowCells& cells) {
  Row row{static_cast<std::uint32_t>(line), static_cast<std::uint32_t>(bounds_.size() - 1), 0,
          static_cast<std::uint16_t>(cells.size()), false};
  for (const std::string_view cell : cells) {
    const bool is_plain = cell.empty() || (cell.front() > ' ' && cell.back() > ' ' &&
                                           cell.find_first_of("*`<[\\") == std::string_view::npos);
    is_plain ? characters_.append(cell) : characters_.append(bare_cell(cell));
    const bool is_filled = characters_.size() > bounds_.back();
    bounds_.push_back(static_cast<std::uint32_t>(characters_.size()));
    if (is_filled) row.width = static_cast<std::uint32_t>(bounds_.size() - 1 - row.first_cell);
  }
  bounds_.resize(row.first_cell + row.width + 1);
  rows_.push_back(row);
}

TableGrid TableGrid::transposed() const {
  TableGrid out;
  out.sheet_ = sheet_;
  out.is_transposed_ = true;
  const auto is_data = [&](std::size_t row) {
    return filled(row) > 1 && !is_rule_row(characters(row));
  };
  RowCells column;
  for (std::size_t i = 0; size() > 0 && i < std::ranges::max(rows_, {}, &Row::width).width; ++i) {
    column.clear();
    for (std::size_t row = 0; row < size(); ++row)
      if (is_data(row)) column.push_back(cell(row, i));
    if (!std::ranges::all_of(column, &std::string_view::empty)) out.add_row(i + 1, column);
  }
  return out;
}

std::string_view TableGrid::cell(std::size_t row, std::size_t column) const {
  const Row& found = rows_[row];
  if (column >= found.width) return {};
  const std::size_t begin = bounds_[found.first_cell + column];
  return {&characters_[begin], bounds_[found.first_cell + column + 1] - begin};
}

RowCells TableGrid::cells(std::size_t row) const {
  RowCells out(width(row));
  for (std::size_t i = 0; i < width(row); ++i)
    out[i] = cell(row, i);
  return out;
}

std::size_t TableGrid::filled(std::size_t row) const {
  std::size_t out = 0;
  for (std::size_t i = 0; i < width(row); ++i)
    out += cell(row, i).empty() ? 0U : 1U;
  return out;
}

std::string_view TableGrid::characters(std::size_t row) const {
  const Row& found = rows_[row];
  const std::size_t begin = bounds_[found.first_cell];
  return {&characters_[begin], bounds_[found.first_cell + found.width] - begin};
}

std::string TableGrid::text(std::size_t row) const {
  RowCells all = cells(row);
  std::erase(all, std::string_view());
  return fmt::format("{}", fmt::join(all, ", "));
}

Translated TableGrid::place(std::size_t row) const {
  const Translated own =
      (is_transposed_ ? list_phrase::table_column : list_phrase::table_line).format_all(line(row));
  return sheet_.empty() ? own : list_phrase::table_in_sheet.format_all(sheet_, own);
}

}  // namespace daymark::census::internal
