#include <algorithm>
#include <set>

#include "daymark/base/text.h"
#include "daymark/inventory/list/slurm_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {

namespace {

using SinfoCells = std::vector<std::string_view>;

/// The default width of a column of sinfo -O.
constexpr std::size_t sinfo_default_width = 20;
constexpr std::size_t sinfo_columns_max = 128;

/// In the order of preference. The last four are what people write above the output of sinfo -h.
constexpr std::string_view sinfo_node_titles =
    "NODELIST HOSTNAMES NODEHOST NODE_ADDR NODENAME NODE HOSTNAME HOST";
constexpr std::string_view sinfo_other_titles =
    "PARTITION AVAIL TIMELIMIT NODES STATE CPUS S:C:T MEMORY TMP_DISK WEIGHT AVAIL_FE REASON "
    "AVAIL_FEATURES ACTIVE_FEATURES FEATURES GRES GRES_USED NODES(A/I) NODES(A/I/O/T) "
    "CPUS(A/I/O/T) JOB_SIZE ROOT OVERSUBS OVERSUBSCRIBE GROUPS USER TIMESTAMP FREE_MEM CPU_LOAD "
    "ALLOCMEM SOCKETS CORES THREADS CLUSTER RESERVATION DEFAULTTIME COMMENT EXTRA";

std::size_t offset_in_line(std::string_view line, std::string_view cell) {
  return static_cast<std::size_t>(cell.data() - line.data());
}

/// Returns the part of the line from the start of `first` to the end of `last`.
std::string_view span_of_cells(std::string_view line, std::string_view first,
                               std::string_view last) {
  const std::size_t from = offset_in_line(line, first);
  return line.substr(from, offset_in_line(line, last) + last.size() - from);
}

char sinfo_separator(std::string_view line) {
  if (line.contains('|')) return '|';
  if (line.contains(';')) return ';';
  const SinfoCells words = split_tokens(line);
  const bool has_commas =
      words.size() == 1 || (words.size() > 1 && words.front().ends_with(',') &&
                            words.front().size() + 1 >= offset_in_line(line, words[1]));
  return has_commas ? ',' : ' ';
}

SinfoCells split_sinfo_cells(std::string_view line, char separator) {
  SinfoCells out;
  if (separator == ' ') {
    out = split_tokens(line);
  } else if (separator == ',') {
    out = split_outside_brackets(line, ',');
  } else {
    for (std::size_t from = 0; from <= line.size();) {
      const std::size_t end = std::min(line.find(separator, from), line.size());
      out.push_back(line.substr(from, end - from));
      from = end + 1;
    }
  }
  for (std::string_view& cell : out) {
    const std::size_t from = std::min(cell.find_first_not_of(" \t\""), cell.size());
    cell.remove_prefix(from);
    cell = cell.substr(0, cell.find_last_not_of(" \t\"") + 1);
  }
  return out;
}

/// A list of GRES has commas of its own. It ends before a cell that repeats its first resource
/// and type, which is where GRES_USED begins.
SinfoCells join_gres_cells(std::string_view line, const SinfoCells& cells) {
  SinfoCells out;
  std::string_view first;  // The name and type of the first GRES in the current list.
  for (const std::string_view cell : cells) {
    const std::string_view plain = cell.substr(0, cell.find('('));
    const std::string_view kind = plain.substr(0, plain.rfind(':'));
    const bool is_gres = looks_like_gres(cell) && !kind.empty() && !cell.contains("IDX:");
    if (is_gres && !first.empty() && (kind != first || cell.contains("(S:"))) {
      out.back() = span_of_cells(line, out.back(), cell);
      continue;
    }
    first = is_gres ? kind : std::string_view();
    out.push_back(cell);
  }
  return out;
}

std::optional<std::size_t> find_sinfo_title(const SinfoLayout& layout, std::string_view names) {
  for (const std::string_view name : split_tokens(names)) {
    const auto found = std::ranges::find(layout.titles, name, &SinfoLayout::Title::name);
    if (found != layout.titles.end()) return found - layout.titles.begin();
  }
  return std::nullopt;
}

/// Returns where a column ends if its title is padded, which shows that it has a fixed width.
std::optional<std::size_t> padded_column_end(const SinfoLayout& layout, std::size_t column) {
  const SinfoLayout::Title& title = layout.titles[column];
  const bool is_last = column + 1 == layout.titles.size();
  std::size_t end = is_last ? layout.width : layout.titles[column + 1].start;
  const bool is_padded = end > title.start + title.name.size() + 1;
  // An editor may have removed the padding after the last title.
  if (is_last && !is_padded && title.start > 0 && title.start % sinfo_default_width == 0)
    return title.start + sinfo_default_width;
  return is_padded ? std::optional(end) : std::nullopt;
}

SinfoFit fit_when_right_aligned(std::size_t from, const SinfoLayout& layout, std::size_t column) {
  const SinfoLayout::Title before = column == 0 ? SinfoLayout::Title{} : layout.titles[column - 1];
  const std::size_t start = column == 0 ? 0 : before.start + before.name.size() + 1;
  return from == start ? SinfoFit::fills_column : SinfoFit::complete;
}

SinfoFit fit_in_column(std::string_view line, std::string_view cell, const SinfoLayout& layout,
                       std::size_t column) {
  const SinfoLayout::Title& title = layout.titles[column];
  const std::size_t from = offset_in_line(line, cell);
  if (from < title.start && from + cell.size() == title.start + title.name.size())
    return fit_when_right_aligned(from, layout, column);
  const auto end = padded_column_end(layout, column);
  if (!end || from != title.start) return SinfoFit::complete;
  const std::size_t width = *end - from;
  const bool is_last = column + 1 == layout.titles.size();
  const bool is_default = width == sinfo_default_width && from % sinfo_default_width == 0;
  if (cell.size() == width) {
    const bool touches_next = !is_last && line.size() > *end && line[*end] != ' ';
    if (is_default || touches_next) return SinfoFit::runs_on;
    return is_last ? SinfoFit::fills_column : SinfoFit::complete;
  }
  const bool fills = !is_last && !is_default && cell.size() + 1 == width;
  return fills ? SinfoFit::fills_column : SinfoFit::complete;
}

/// Cuts the line where the titles begin. This separates values that have run into each other or
/// contain spaces. The result is empty if the line is not aligned with the header.
SinfoCells cells_below_titles(std::string_view line, const SinfoLayout& layout) {
  SinfoCells out;
  for (std::size_t i = 0; i < layout.titles.size(); ++i) {
    const bool is_last = i + 1 == layout.titles.size();
    if (!is_last && !padded_column_end(layout, i)) return {};
    const std::size_t from = std::min(layout.titles[i].start, line.size());
    const std::string_view field = line.substr(
        from, is_last ? line.size() : layout.titles[i + 1].start - layout.titles[i].start);
    const std::string_view cell = field.substr(0, field.find_last_not_of(' ') + 1);
    if (cell.starts_with(' ')) return {};
    out.push_back(cell);
  }
  return out;
}

/// Returns the words that begin below a title or name accelerators. The others
/// are literal text of the format, such as the colon in "%4c: %z".
SinfoCells words_below_titles(std::string_view line, const SinfoLayout& layout) {
  SinfoCells out = split_tokens(line);
  std::erase_if(out, [&](std::string_view word) {
    const std::size_t start = offset_in_line(line, word);
    return std::ranges::count(layout.titles, start, &SinfoLayout::Title::start) == 0 &&
           !has_accelerator_gres(word);
  });
  return out;
}

/// Gives surplus words to the one column that can contain the separator.
void join_surplus_cells(std::string_view line, const SinfoLayout& layout, SinfoCells& cells) {
  if (layout.separator == ',' && cells.size() > layout.titles.size())
    cells = join_gres_cells(line, cells);
  if (cells.size() <= layout.titles.size()) return;
  const auto column = layout.separator == ','
                          ? find_sinfo_title(layout, "AVAIL_FEATURES FEATURES NODELIST")
                          : find_sinfo_title(layout, "REASON COMMENT EXTRA OS");
  if (!column) return;
  const auto first = cells.begin() + static_cast<std::ptrdiff_t>(*column);
  const auto last = first + static_cast<std::ptrdiff_t>(cells.size() - layout.titles.size());
  *first = span_of_cells(line, *first, *last);
  cells.erase(first + 1, last + 1);
}

std::optional<SinfoRow> split_row_with_header(std::string_view line, const SinfoLayout& layout) {
  SinfoCells cells = split_sinfo_cells(line, layout.separator);
  const bool has_widths = layout.separator == ' ' && !line.contains('\t');
  if (has_widths && cells.size() != layout.titles.size()) {
    SinfoCells aligned = cells_below_titles(line, layout);
    if (!aligned.empty()) cells = std::move(aligned);
  }
  join_surplus_cells(line, layout, cells);
  if (has_widths && cells.size() > layout.titles.size()) cells = words_below_titles(line, layout);
  if (cells.size() != layout.titles.size()) return std::nullopt;
  const auto at = [&](std::optional<std::size_t> i) { return i ? cells[*i] : std::string_view(); };
  SinfoRow out{at(layout.node), at(layout.gres), at(layout.state), at(layout.partition),
               at(layout.node_count)};
  if (!has_widths) return out;
  if (out.gres.empty() || out.gres.contains(' ')) return std::nullopt;
  out.node_fit = fit_in_column(line, out.node, layout, layout.node.value_or(0));
  out.gres_fit = fit_in_column(line, out.gres, layout, layout.gres.value_or(0));
  return out;
}

SinfoCells cells_without_header(std::string_view line) {
  const char separator = sinfo_separator(line);
  const SinfoCells cells = split_sinfo_cells(line, separator);
  return separator == ',' ? join_gres_cells(line, cells) : cells;
}

/// Returns the cell that states the most accelerators, because GRES_USED may stand beside GRES and
/// other columns may be "(null)" too.
std::optional<std::string_view> find_gres_cell(const SinfoCells& cells) {
  std::optional<std::string_view> out;
  const auto rank = [](std::string_view cell) -> std::uint64_t {
    if (!has_accelerator_gres(cell)) return cell == "(null)" ? 0 : 1;
    const auto devices = GresReader().read(cell);
    return devices ? 2 + devices->total() + (devices->has_uncounted ? 1 : 0) : ~std::uint64_t{0};
  };
  for (const std::string_view cell : cells) {
    if (!looks_like_gres(cell) || cell.contains("IDX:")) continue;
    if (!out || rank(cell) > rank(*out)) out = cell;
  }
  return out;
}

/// True for "hall2-gpu-h20-node-0gpu:8", where sinfo -O has cut the first column.
bool has_cut_first_column(std::string_view line) {
  if (line.size() <= sinfo_default_width) return false;
  const std::string_view rest = line.substr(sinfo_default_width);
  const std::string_view next = rest.substr(0, rest.find(' '));
  const std::string_view name = line.substr(0, sinfo_default_width);
  return is_host_list(name) && !name.ends_with(',') &&
         (next == "(null)" || has_accelerator_gres(next));
}

std::optional<SinfoRow> split_row_without_header(std::string_view line, std::size_t node) {
  SinfoRow out;
  if (has_cut_first_column(line)) {
    out.node = line.substr(0, sinfo_default_width);
    out.node_fit = SinfoFit::runs_on;
    out.gres = split_tokens(line.substr(sinfo_default_width)).front();
    return out;
  }
  const SinfoCells cells = cells_without_header(line);
  const auto gres = find_gres_cell(cells);
  if (!gres || node >= cells.size()) return std::nullopt;
  out.node = cells[node];
  out.gres = *gres;
  const std::size_t start = offset_in_line(line, *gres);
  if (start > 0 && start % sinfo_default_width == 0 && line.contains("  ")) {
    if (gres->size() == sinfo_default_width) out.gres_fit = SinfoFit::runs_on;
    if (out.node.size() >= sinfo_default_width) out.node_fit = SinfoFit::fills_column;
  }
  return out;
}

/// What the values of one column reveal about it.
struct SinfoColumnValues {
  std::set<std::string> distinct;
  std::size_t numbered = 0;  ///< Values with a digit, which nearly all host names have.
  bool has_ranges = false;
  bool has_padded_number = false;
  bool has_count = false;  ///< True if a value is a number above 1.
  bool can_be_hosts = true;

  void see(std::string_view cell, std::string_view gres) {
    const bool has_letter = cell.find_first_not_of("0123456789.-") != std::string_view::npos;
    has_count = has_count || parse_digits(cell) > 1U;
    can_be_hosts = can_be_hosts && has_letter && is_host_list(cell);
    if (!can_be_hosts) return;
    has_ranges = has_ranges || cell.contains('[');
    // Partitions and features are often named after the GPU, so its digits do not count.
    std::string name = ascii_lower(cell);
    const std::string types = ascii_lower(gres);
    for (const std::string_view type : split_tokens(types, ":_,")) {
      const std::size_t at = parse_digits(type) ? std::string::npos : name.find(type);
      if (at != std::string::npos) name.erase(at, type.size());
    }
    const std::size_t digit = name.find_first_of("0123456789");
    if (digit != std::string::npos) ++numbered;
    has_padded_number = has_padded_number || (digit != std::string::npos && name[digit] == '0');
    distinct.emplace(cell);
  }

  [[nodiscard]] std::size_t score(std::size_t rows) const {
    if (!can_be_hosts || 2 * numbered < rows) return 0;
    return distinct.size() + (has_ranges ? rows : 0);
  }
};

std::optional<std::size_t> choose_node_column(const std::vector<SinfoColumnValues>& columns,
                                              std::size_t rows) {
  std::vector<std::size_t> scores;
  scores.reserve(columns.size());
  for (const SinfoColumnValues& column : columns)
    scores.push_back(column.score(rows));
  const auto best = std::ranges::max_element(scores);
  if (best == scores.end() || *best == 0 || std::ranges::count(scores, *best) > 1)
    return std::nullopt;
  const auto index = static_cast<std::size_t>(best - scores.begin());
  // "gpu1 12" may be a partition with its number of nodes, or a node with its number of CPUs.
  const SinfoColumnValues& names = columns[index];
  const bool is_series = names.has_ranges || names.has_padded_number || names.distinct.size() > 2;
  if (!is_series && std::ranges::any_of(columns, &SinfoColumnValues::has_count))
    return std::nullopt;
  return index;
}

}  // namespace

bool is_host_list(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '_' || c == '.' || c == ',' || c == '[' || c == ']';
  });
}

bool is_sinfo_caption(std::string_view line) {
  line = trim(line);
  if (starts_with_ignore_case(line, "CLUSTER: ")) return true;
  return line.size() > 4 && line[3] == ' ' && std::ranges::count(line, ':') == 2 &&
         is_listed_word(line.substr(0, 3), "Mon Tue Wed Thu Fri Sat Sun") && !line.contains("pu:");
}

std::optional<SinfoLayout> parse_sinfo_header(std::string_view line) {
  const std::string upper = ascii_upper(line);
  const bool has_key_title = upper.contains("GRES") || upper.contains("NODELIST") ||
                             upper.contains("HOSTNAMES") || upper.contains("PARTITION");
  if (!has_key_title) return std::nullopt;
  SinfoLayout out;
  out.separator = sinfo_separator(upper);
  out.width = line.size();
  std::size_t unknown = 0;
  for (const std::string_view cell : split_sinfo_cells(upper, out.separator)) {
    const bool is_serial = cell.contains("SERIAL") || is_listed_word(cell, "SN S/N UUID");
    if (is_serial || out.titles.size() == sinfo_columns_max || has_accelerator_gres(cell))
      return std::nullopt;
    out.titles.push_back({std::string(cell), offset_in_line(upper, cell)});
    const bool is_known = cell.empty() || is_listed_word(cell, sinfo_node_titles) ||
                          is_listed_word(cell, sinfo_other_titles);
    if (!is_known) ++unknown;
  }
  out.node = find_sinfo_title(out, sinfo_node_titles);
  out.gres = find_sinfo_title(out, "GRES");
  out.state = find_sinfo_title(out, "STATE");
  out.partition = find_sinfo_title(out, "PARTITION");
  out.node_count = find_sinfo_title(out, "NODES");
  const bool is_header =
      (out.gres && find_sinfo_title(out, "NODELIST HOSTNAMES")) ||
      (unknown == 0 && (out.titles.size() > 1 || out.gres || out.node)) ||
      (out.gres && (out.node || out.node_count) && 2 * unknown < out.titles.size());
  return is_header ? std::optional(std::move(out)) : std::nullopt;
}

std::optional<SinfoLayout> infer_sinfo_layout(std::string_view text) {
  std::vector<SinfoColumnValues> columns(sinfo_columns_max);
  std::size_t rows = 0;
  bool has_accelerator = false;
  bool has_only_pairs = true;
  for (ToolLines line(text); line.next();) {
    const std::string_view row = line.text();
    if (is_wrapper_line(row) || is_tool_message(row) || is_sinfo_caption(row)) continue;
    SinfoCells cells = cells_without_header(row);
    if (has_cut_first_column(row)) cells = {row.substr(0, sinfo_default_width), "gpu:1"};
    const auto gres = find_gres_cell(cells);
    const bool is_cut_off_end =
        offset_in_line(text, line.original()) + line.original().size() == text.size();
    if (!gres && is_cut_off_end) break;
    if (!gres) return std::nullopt;
    ++rows;
    has_accelerator = has_accelerator || has_accelerator_gres(*gres);
    has_only_pairs = has_only_pairs && cells.size() == 2 && *gres == "(null)";
    columns.resize(std::min(columns.size(), cells.size()));
    for (std::size_t i = 0; i < columns.size(); ++i)
      columns[i].see(cells[i], *gres);
  }
  if (rows == 0 || (!has_accelerator && !has_only_pairs)) return std::nullopt;
  SinfoLayout out;
  out.node = choose_node_column(columns, rows);
  return out;
}

std::optional<SinfoRow> split_sinfo_row(std::string_view line, const SinfoLayout& layout) {
  return layout.titles.empty() ? split_row_without_header(line, layout.node.value_or(0))
                               : split_row_with_header(line, layout);
}

}  // namespace daymark::census::internal
