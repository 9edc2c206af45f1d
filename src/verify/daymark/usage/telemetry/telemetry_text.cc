#include <algorithm>
#include <array>
#include <utility>

#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry_text_internal.h"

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

}  // namespace daymark::usage::internal
