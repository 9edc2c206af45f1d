#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/input/cell_time.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry_layout_internal.h"
#include "daymark/usage/telemetry/telemetry_times_internal.h"

namespace daymark::usage::internal {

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
