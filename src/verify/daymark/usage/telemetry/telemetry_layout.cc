// Splits the lines of the plain-text tables that GPU tools print, and decides whether a line is a
// header and how the rows below it are arranged.
#include <algorithm>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry_table_internal.h"

namespace daymark::usage::internal {
namespace {

bool is_word_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](auto one) { return equals_ignore_case(word, one); });
}

bool has_open_bracket(std::string_view cell) {
  return (cell.starts_with('[') && !cell.contains(']')) ||
         (cell.starts_with('(') && !cell.contains(')'));
}

bool is_whole_number_text(std::string_view word) {
  return !word.empty() && word.find_first_not_of("0123456789") == std::string_view::npos;
}

bool continues_header_cell(std::string_view cell, std::string_view word) {
  const bool is_unit = word.starts_with('(') || (word.starts_with('[') && word.ends_with(']'));
  return is_unit || has_open_bracket(cell) || is_word_among(cell, {"#", "AI", "Ctrl"}) ||
         (equals_ignore_case(cell, "Memory") && starts_with_ignore_case(word, "BW")) ||
         (equals_ignore_case(cell, "NPU") && starts_with_ignore_case(word, "Util("));
}

bool continues_row_cell(std::string_view cell, std::string_view word) {
  const char last = cell.back();
  if (last == ',' || last == '/' || has_open_bracket(cell)) return true;
  if (cell == "N/A" ? word.front() == '(' : cell.starts_with("N/A (") && last != ')') return true;
  const bool follows_number = (last >= '0' && last <= '9') || cell == "N/A";
  if (word.front() >= '0' && word.front() <= '9') {
    return !follows_number && is_word_among(cell, {"GPU", "GPU-I", "GPU-CI", "GPU_I", "GPU_CI",
                                                   "vGPU", "Switch", "Link", "CPU", "Core"});
  }
  return follows_number && is_word_among(word, {"W", "%", "°C", "C", "MHz", "GB", "MB", "MiB", "mW",
                                                "kW", "J", "mJ", "mV", "Mb/s", "MB/s", "/"});
}

Cells joined_words(std::string_view line, bool (*continues)(std::string_view, std::string_view)) {
  constexpr std::size_t cell_max = 256;
  Cells out;
  for (const std::string_view word : words_of(line)) {
    const bool joins = !out.empty() && out.back().size() < cell_max && continues(out.back(), word);
    out.push_back(word);
    if (joins) join_with_next(out, out.size() - 2);
  }
  return out;
}

/// The words in each compartment of a line of a box. It is empty if the line is not closed.
std::vector<Cells> box_compartments(std::string_view line) {
  std::vector<Cells> out;
  if (line.size() < 2 || !line.ends_with('|')) return out;
  for (line.remove_prefix(1); !line.empty(); line.remove_prefix(line.find('|') + 1))
    out.push_back(words_of(line.substr(0, line.find('|'))));
  return out;
}

}  // namespace

Cells words_of(std::string_view line) {
  Cells out;
  const char* const end = line.data() + line.size();
  const char* start = line.data();
  for (const char* at = start; at != end; ++at) {
    if (*at != ' ' && *at != '\t' && *at != '\r') continue;
    if (at != start) out.emplace_back(start, at);
    start = at + 1;
  }
  if (start != end) out.emplace_back(start, end);
  return out;
}

Cells aligned_header_cells(std::string_view line) {
  return joined_words(line, continues_header_cell);
}

Cells aligned_row_cells(std::string_view line) {
  return joined_words(line, continues_row_cell);
}

void join_with_next(Cells& cells, std::size_t first) {
  const auto next = cells.begin() + static_cast<std::ptrdiff_t>(first + 1);
  cells[first] = {std::to_address(cells[first].begin()), std::to_address(next->end())};
  cells.erase(next);
}

std::optional<SkipReason> harmless_line(std::string_view line) {
  line = trim(line, " \t\r\"");
  const auto begins_with = [&](std::initializer_list<std::string_view> starts) {
    return std::ranges::any_of(starts,
                               [&](auto one) { return starts_with_ignore_case(line, one); });
  };
  const bool is_rule = line.find_first_not_of("+-=|: ") == std::string_view::npos;
  const bool is_prompt = line.contains('@') && line.find_first_of("$#") != std::string_view::npos;
  if (is_rule || is_prompt || begins_with({"#", "===", "```", "~~~", "$ ", "'CTRL'"}) ||
      line == "$" || line == "^C")
    return SkipReason::title;
  if (is_total_label(line.substr(0, line.find_first_of(" \t,;|:\""))) ||
      is_total_label(line.substr(0, line.find_first_of("\t,;|:\"0123456789"))))
    return SkipReason::total;
  if (begins_with({"WARNING:", "AMDSMI Tool:"})) return SkipReason::remark;
  return std::nullopt;
}

bool NpuInfoLines::is_header(std::string_view line) {
  line = trim(line);
  return line.starts_with('|') && line.contains("NPU") && line.contains("Health") &&
         line.contains("Power(W)");
}

Cells NpuInfoLines::header_cells() {
  return {"NPU", "Chip", "Name", "Power(W)", "AICore(%)"};
}

NpuInfoLines::Kind NpuInfoLines::take(std::string_view line) {
  line = trim(line);
  const bool has_first = std::exchange(has_first_, false);
  if (!line.starts_with('|')) return Kind::other;
  const bool begins_processes = line.contains("Process id");
  if (begins_processes || is_header(line) || line.contains("Bus-Id") || line.contains("Version:")) {
    is_in_processes_ = begins_processes;
    return Kind::header;
  }
  if (is_in_processes_) return Kind::process;
  const std::vector<Cells> parts = box_compartments(line);
  if (parts.size() != 3 || std::ranges::any_of(parts, &Cells::empty) ||
      !is_whole_number_text(parts[0][0]))
    return Kind::damaged;
  // The middle compartment has the health in the first line and the PCI address in the second.
  const bool is_second = parts[1][0].contains(':') || parts[1][0] == "NA";
  if (is_second) {
    chip_ = parts[0][0];
    ai_core_ = parts[2][0];
    return has_first ? Kind::second : Kind::damaged;
  }
  npu_ = parts[0][0];
  name_ = parts[0].size() > 1 ? parts[0][1] : "";
  if (!name_.empty() && !name_.starts_with("Ascend")) name_.insert(0, "Ascend ");
  power_ = parts[2][0];
  has_first_ = true;
  return Kind::first;
}

namespace {

bool prints_no_times(TableFormat format) {
  return format != TableFormat::other && format != TableFormat::own &&
         format != TableFormat::nvidia_query;
}

/// A logging script may put a time before every line, and therefore before the header too.
std::size_t leading_time_words(std::string_view line) {
  constexpr std::size_t time_words_max = 7;
  for (std::size_t count = time_words_max; count > 0; --count) {
    std::string_view rest = line;
    const std::string_view start = take_words(rest, count);
    const bool is_count = start.size() >= 10 && trim(start, "0123456789.").empty();
    if (!start.ends_with('#') && (is_count || TimeParser().read(start))) return count;
  }
  return 0;
}

void split_header(std::string_view line, char separator, TableLayout& out) {
  std::istringstream input{std::string(line)};
  TableReader table(input);
  table.set_separator(separator);
  Cells cells;
  if (!table.next(cells).value_or(false)) return;
  out.separator = table.separator();
  if (out.separator == ' ' && !line.contains('"')) {
    out.time_words = leading_time_words(line);
    (void)take_words(line, out.time_words);
    cells = aligned_header_cells(line);
  } else if (leading_time_words(cells.front()) >= std::max(words_of(cells.front()).size(), 1UL)) {
    cells.front() = "timestamp";
    out.begins_with_time = true;
  }
  out.names.assign(cells.begin(), cells.end());
}

TableLayout::Shape shape_of(TableLayout& layout, bool may_lack_times) {
  using Shape = TableLayout::Shape;
  const Header& header = layout.header;
  const bool has_times = header.cell_of(ColumnRole::time) || layout.time_words > 0;
  const bool is_timed = has_times || may_lack_times || prints_no_times(header.format);
  if (header.misspelt) return Shape::none;
  // Other tables without a GPU column may be about a whole machine.
  const bool is_one_gpu = header.format == TableFormat::nvidia_query && has_times;
  if (header.has(power) && (header.names_gpus() || is_one_gpu))
    return is_timed ? Shape::rows : Shape::none;
  if (!has_times || layout.separator == ' ' || header.format != TableFormat::other)
    return Shape::none;
  if (header.cell_of(ColumnRole::value) &&
      (header.cell_of(ColumnRole::series) || header.names_gpus()))
    return Shape::values;
  // A time and a number make a row of values, although "0" and "40 W" could be legends.
  const auto is_number = [](const std::string& name) {
    return name.find_first_of("0123456789") == 0;
  };
  if (header.names_gpus() ||
      (layout.begins_with_time && std::ranges::any_of(layout.names, is_number)))
    return Shape::none;
  std::ranges::transform(layout.names, std::back_inserter(layout.legends), read_legend);
  return std::ranges::any_of(layout.legends, &Legend::names_gpu) ? Shape::columns : Shape::none;
}

}  // namespace

std::size_t TableLayout::known_columns() const {
  const auto roles =
      std::ranges::count_if(header.roles, [](auto cell) { return cell.has_value(); });
  return header.columns.size() + header.wrong_units.size() + static_cast<std::size_t>(roles);
}

std::string TableLayout::missing_columns() const {
  std::vector<std::string_view> out;
  if (!header.cell_of(ColumnRole::time) && !prints_no_times(header.format)) {
    out.emplace_back(
        "no time column (add timestamp, or state the interval with --sample-interval)");
  }
  if (!header.names_gpus()) out.emplace_back("no GPU column (add index, gpu or uuid)");
  if (header.has(power)) return fmt::to_string(fmt::join(out, " and "));
  switch (header.format) {
    case TableFormat::dcgmi: out.emplace_back("no POWER column (add field 155 to -e)"); break;
    case TableFormat::nvidia_dmon: out.emplace_back("no pwr column (record with -s pu)"); break;
    case TableFormat::amd_smi: out.emplace_back("no power column (record with -p)"); break;
    case TableFormat::npu_smi: out.emplace_back("no Pwr(W) column (add p to -s)"); break;
    default: out.emplace_back("no power column (add power.draw or power_w)");
  }
  return fmt::to_string(fmt::join(out, " and "));
}

TableLayout read_layout(std::string_view line, char separator, bool may_lack_times) {
  TableLayout out;
  out.has_host_prefix = !take_host_prefix(line).empty();
  if (NpuInfoLines::is_header(line)) {
    const Cells cells = NpuInfoLines::header_cells();
    out.names.assign(cells.begin(), cells.end());
    out.header = read_header(cells);
    out.separator = '|';
    out.shape = TableLayout::Shape::npu_info;
    return out;
  }
  split_header(line, separator, out);
  out.header = read_header({out.names.begin(), out.names.end()});
  if (out.separator == ' ' && out.header.format == TableFormat::other) {
    // With few options, these tools print no column that only they have.
    const std::string_view first = out.names.empty() ? "" : std::string_view(out.names.front());
    if (first == "# GPU") out.header.format = TableFormat::dcgmi;
    if (first == "GPU" && line.contains("  POWER")) out.header.format = TableFormat::amd_smi;
  }
  out.shape = shape_of(out, may_lack_times);
  return out;
}

bool is_file_name(std::string_view text) {
  const auto begins_extension = [](char a, char b) {
    return a == '.' && ascii_lower(b) != ascii_upper(b);
  };
  return std::ranges::adjacent_find(text, begins_extension) != text.end();
}

std::string_view take_host_prefix(std::string_view& text) {
  const std::string_view start = trim(text);
  const std::size_t colon = start.find_first_of(": \t,;\"");
  if (colon == std::string_view::npos || colon == 0 || start[colon] != ':') return {};
  if (colon + 1 < start.size() && start[colon + 1] != ' ' && !is_file_name(start.substr(0, colon)))
    return {};
  text = trim(start.substr(colon + 1));
  return start.substr(0, colon);
}

std::string_view take_words(std::string_view& text, std::size_t count) {
  std::size_t end = 0;
  for (; count > 0; --count)
    end = std::min(text.find(' ', text.find_first_not_of(' ', end)), text.size());
  const std::string_view out = trim(text.substr(0, end));
  text.remove_prefix(end);
  return out;
}

}  // namespace daymark::usage::internal
