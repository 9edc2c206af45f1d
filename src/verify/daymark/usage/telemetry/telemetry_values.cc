#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry_table_internal.h"
#include "daymark/usage/telemetry/telemetry_values_internal.h"

namespace daymark::usage::internal {

std::optional<unsigned> gpu_index_in(std::string_view cell) {
  if (!cell.empty() && cell.front() > '9') {
    for (const std::string_view prefix : {"gpu", "card", "nvidia", "npu"}) {
      if (starts_with_ignore_case(cell, prefix)) cell = trim(cell.substr(prefix.size()), " _-:[]");
    }
  }
  // A spreadsheet may write 3 as "3.0", "3,0" or "3E+00".
  double number = 0;
  const char* const last = std::to_address(cell.end());
  const auto [end, error] = std::from_chars(std::to_address(cell.begin()), last, number);
  const bool is_complete = end == last || (*end == ',' && trim({end + 1, last}, "0").empty());
  const bool is_index = number >= 0 && number <= telemetry_gpu_max && number == std::floor(number);
  if (error != std::errc{} || !is_complete || !is_index) return std::nullopt;
  return static_cast<unsigned>(number);
}

CellValue measure_cell(NumberParser& numbers, std::string_view cell, const ColumnUse& column) {
  const double scale = column.quantity == tensor ? 100 : 1;
  CellValue out = numbers.measure(cell, {dimension_of(column.quantity), column.unit_worth * scale});
  out.value /= scale;
  if (column.may_be_share && out.value <= 1 && !cell.contains('%')) out.value *= 100;
  return out;
}

namespace {

constexpr std::size_t legend_words_max = 12;

bool is_gpu_uuid(std::string_view word) {
  return word.size() >= 12 && starts_with_ignore_case(word, "GPU-") &&
         word.substr(4).find_first_not_of("0123456789abcdefABCDEF-") == std::string_view::npos;
}

/// Reads labels in the form {name="value", …}. They have the same names as columns.
void take_legend_labels(std::string_view text, Legend& out) {
  Cells names;
  Cells values;
  for (std::size_t equals = text.find('='); equals != std::string_view::npos;
       equals = text.find('=')) {
    names.push_back(trim(text.substr(0, equals), " ,{"));
    text = trim(text.substr(equals + 1));
    const bool is_quoted = text.starts_with('"');
    text.remove_prefix(is_quoted ? 1 : 0);
    values.push_back(text.substr(0, text.find_first_of(is_quoted ? "\"" : ",}")));
    text.remove_prefix(std::min(values.back().size() + 1, text.size()));
  }
  // Ascend's exporter calls the index "id".
  std::ranges::replace(names, std::string_view("id"), std::string_view("npu_id"));
  const Header labels = read_header(names);
  const auto value_of = [&](ColumnRole role) {
    return labels.cell_of(role) ? values[*labels.cell_of(role)] : std::string_view{};
  };
  out.uuid = value_of(ColumnRole::uuid);
  out.host = value_of(ColumnRole::host);
  out.model = value_of(ColumnRole::model);
  out.index = gpu_index_in(value_of(ColumnRole::index));
  out.is_partition = !value_of(ColumnRole::partition).empty();
  if (const std::string_view name = value_of(ColumnRole::series); !name.empty()) {
    out.measurement = measurement_named(name);
    out.is_unrelated = !out.measurement;
  }
}

/// Finds "gpu0" in "node1-gpu0_power". A host may be called gpu01 too, so the last match is the
/// GPU.
std::string_view find_legend_gpu(std::string_view text) {
  const auto is_letter = [](char c) { return ascii_lower(c) != ascii_upper(c); };
  for (std::size_t at = text.size(); at-- > 0;) {
    const std::string_view rest = text.substr(at);
    const std::size_t digits = rest.find_first_of("0123456789");
    if (!is_letter(rest.front()) || (at > 0 && is_letter(text[at - 1])) || digits > 8) continue;
    const std::string_view name = rest.substr(0, rest.find_first_not_of("0123456789", digits));
    if (gpu_index_in(name)) return name;
  }
  return {};
}

std::optional<unsigned> bare_index_in(std::string_view word) {
  return trim(word, "0123456789").empty() ? gpu_index_in(word) : std::nullopt;
}

/// Takes the longest run of words that names a measurement, as in "GPU Power Usage (W)".
void take_legend_measurement(Cells& words, Legend& out) {
  for (std::size_t length = words.size(); length > 0; --length) {
    for (std::size_t first = 0; first + length <= words.size(); ++first) {
      const auto begin = words.begin() + static_cast<std::ptrdiff_t>(first);
      const auto end = begin + static_cast<std::ptrdiff_t>(length);
      const std::string_view name(std::to_address(begin->begin()), std::to_address(end[-1].end()));
      out.measurement = measurement_named(name);
      if (!out.measurement) continue;
      words.erase(begin, end);
      return;
    }
  }
}

bool is_unrelated_word(std::string_view word) {
  constexpr auto unrelated = std::to_array<std::string_view>(
      {"limit", "cap",    "tdp", "max",  "min", "peak",    "total",   "sum", "temp", "temperature",
       "fan",   "memory", "mem", "vram", "fb",  "encoder", "decoder", "enc", "dec",  "dcgm"});
  for (std::size_t end = 0; !word.empty(); word.remove_prefix(std::min(end + 1, word.size()))) {
    end = std::min(word.find_first_of("_."), word.size());
    if (std::ranges::find(unrelated, ascii_lower(word.substr(0, end))) != unrelated.end())
      return true;
  }
  return false;
}

/// What remains of a legend is the host, a bare index, a unit or Grafana's number for a repeated
/// name.
void take_legend_rest(const Cells& words, Legend& out) {
  for (const std::string_view word : words) {
    const std::string_view bare = trim(word, "()[]");
    const std::size_t colon = bare.find_last_of(":/") + 1;
    const std::optional<unsigned> number = bare_index_in(bare.substr(colon));
    const std::optional<double> watts = unit_factor(power, bare);
    if (is_unrelated_word(bare)) {
      out.is_unrelated = true;
    } else if (watts) {
      out.measurement = ColumnUse{power, 0, *watts};
    } else if (number && colon == 0) {
      out.index = out.index.value_or(*number);
    } else if (number && *number < 64 && !out.index) {
      out.index = number;
      out.host.append(bare.substr(0, colon - 1));
    } else if (!equals_ignore_case(bare, "gpu")) {
      out.host.append(out.host.empty() ? "" : " ").append(bare);
    }
  }
}

}  // namespace

Legend read_legend(std::string_view text) {
  Legend out;
  if (const std::size_t brace = text.find('{'); brace != std::string_view::npos) {
    const std::string_view name = trim(text.substr(0, brace));
    out.measurement = measurement_named(name);
    out.is_unrelated = !name.empty() && !out.measurement;
    take_legend_labels(text.substr(brace), out);
    return out;
  }
  Cells words = words_of(text);
  if (words.size() > legend_words_max || text.size() > 256) return out;
  std::string rest;
  for (const std::string_view word : words) {
    if (is_gpu_uuid(trim(word, "(),"))) {
      out.uuid = trim(word, "(),");
    } else {
      rest.append(word).append(" ");
    }
  }
  const std::string gpu_name(find_legend_gpu(rest));
  out.index = gpu_index_in(gpu_name);
  if (out.index) rest.replace(rest.rfind(gpu_name), gpu_name.size(), " ");
  words = words_of(rest);
  for (std::string_view& word : words)
    word = trim(word, "-_:/|,.");
  std::erase_if(words, [](std::string_view word) { return trim(word, "()[]").empty(); });
  // In "gpu07 3", the name is the host's and the number is the GPU's. Grafana's "GPU 0 2" is not.
  if (gpu_name.size() > 4 && !gpu_name.contains(' ') && words.size() == 1 &&
      bare_index_in(words.front())) {
    out.host = gpu_name;
    out.index.reset();
  }
  take_legend_measurement(words, out);
  take_legend_rest(words, out);
  return out;
}

}  // namespace daymark::usage::internal
