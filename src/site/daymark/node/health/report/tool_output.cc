#include "daymark/node/health/report/tool_output.h"

#include <algorithm>
#include <map>
#include <span>
#include <sstream>

#include <fmt/ranges.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/json.h"
#include "daymark/device/matching.h"
#include "daymark/usage/telemetry/telemetry_values_internal.h"

namespace daymark::health {

namespace {

using usage::internal::gpu_index_in;
using ToolRow = std::vector<std::string>;

std::optional<double> tool_number(std::string_view cell) {
  using enum Dimension;
  for (const Dimension dimension : {power, percentage, frequency}) {
    const CellValue read = NumberParser().measure(cell, {dimension});
    if (read.kind == CellKind::value) return read.value;
  }
  const std::optional<NumberWithUnit> other = NumberParser().read(cell);
  const bool is_known =
      other && (other->unit == "C" || other->unit == "MB" || other->unit == "MiB");
  return is_known ? std::optional(other->number) : std::nullopt;
}

std::string tool_text(std::string_view cell) {
  return is_missing_value(cell) ? "" : std::string(cell);
}

std::vector<ToolRow> tool_rows(std::string_view output, char separator) {
  std::istringstream input{std::string(output)};
  TableReader table(input);
  table.set_separator(separator);
  std::vector<ToolRow> out;
  std::vector<std::string_view> cells;
  while (table.next_or_damaged(cells).value_or(false))
    out.emplace_back(cells.begin(), cells.end());
  return out;
}

/// Adds a further die or partition to its card. Only the first one reports the card's power.
void add_part(ToolCard& card, const Readings& part) {
  ++card.parts;
  for (const auto index : {reading::memory_used, reading::memory_free}) {
    if (part[index]) card.readings[index] = card.readings[index].value_or(0) + *part[index];
  }
  for (const auto index : {reading::utilisation, reading::temperature})
    card.readings[index] = std::max(card.readings[index], part[index]);
}

/// amd-smi can print advice, for example about missing groups, around its JSON document.
std::optional<JsonDocument> amd_document(std::string_view output) {
  constexpr int attempts_max = 8;
  output = output.substr(0, output.find_last_of("]}") + 1);
  for (int attempt = 0; attempt < attempts_max; ++attempt) {
    const std::size_t start = output.find_first_of("[{");
    if (start == std::string_view::npos) break;
    output.remove_prefix(start);
    if (auto document = JsonDocument::parse(output, {.name = "amd-smi"})) return *document;
    output.remove_prefix(std::min(output.find('\n'), output.size()));
  }
  return std::nullopt;
}

/// Maps amd-smi's GPU numbers to all that its commands say about them.
using AmdDevices = std::map<unsigned, nlohmann::json>;

/// A measurement is {"value": 61, "unit": "C"}, or a plain number or text in early releases.
std::string amd_text(const nlohmann::json& gpu, const char* path) {
  const nlohmann::json::json_pointer pointer(path);
  if (!gpu.contains(pointer)) return "";
  const nlohmann::json& value = gpu[pointer];
  if (value.is_object()) return amd_text(value, "/value") + " " + amd_text(value, "/unit");
  return tool_text(value.is_string() ? value.get<std::string>() : print_json(value));
}

/// ROCm 6 prints an array of GPUs. ROCm 7 wraps it in {"gpu_data": ...}, except for `list`.
void add_amd_devices(std::string_view output, AmdDevices& devices) {
  const std::optional<JsonDocument> document = amd_document(output);
  if (!document) return;
  const JsonNode node = document->root();
  const nlohmann::json& root = node.value();
  for (const nlohmann::json& item : root.contains("gpu_data") ? root["gpu_data"] : root) {
    if (const auto index = gpu_index_in(amd_text(item, "/gpu"))) devices[*index].update(item);
  }
}

ToolCard amd_card(const nlohmann::json& gpu) {
  ToolCard out;
  out.model = amd_text(gpu, "/asic/market_name");
  out.serial = amd_text(gpu, "/board/product_serial");
  out.uuid = amd_text(gpu, "/uuid");
  out.pci = device::canonical_pci_address(amd_text(gpu, "/bdf"));
  constexpr std::array<const char*, reading_kinds.size()> paths{
      "/power/socket_power",  "/usage/gfx_activity",  "/clock/gfx_0/clk",
      "/mem_usage/used_vram", "/mem_usage/free_vram", "/temperature/hotspot"};
  for (std::size_t i = 0; i < paths.size(); ++i)
    out.readings[i] = tool_number(amd_text(gpu, paths[i]));
  return out;
}

bool is_second_mi250_die(const ToolCard& die, const ToolCard& previous) {
  return die.model.contains("MI250") && previous.parts == 1 && !die.serial.empty() &&
         die.serial == previous.serial;
}

/// Releases without "partition_id" show a partition as a further function of the PCI device.
bool is_further_partition(const nlohmann::json& gpu, const ToolCard& card,
                          const ToolCard& previous) {
  if (const auto partition = gpu_index_in(amd_text(gpu, "/partition_id"))) return *partition > 0;
  return !card.pci.empty() && previous.pci.starts_with(card.pci.substr(0, card.pci.size() - 1));
}

/// The words of a table row. A slash is a separator, as in "62449/ 65536".
ToolRow npu_words(std::span<const std::string> cells) {
  std::string text = fmt::to_string(fmt::join(cells, " "));
  std::ranges::replace(text, '/', ' ');
  std::istringstream input(text);
  ToolRow out;
  for (std::string word; input >> word;)
    out.push_back(word);
  return out;
}

/// A row of npu-smi's table. Each chip has two of them:
///
///     | NPU   Name | Health | Power(W)   Temp(C)           Hugepages-Usage(page) |
///     | Chip       | Bus-Id | AICore(%)  Memory-Usage(MB)  HBM-Usage(MB)         |
///
/// The Ascend 950 has a bar between the first two words, and the 310P has no HBM.
struct NpuRow {
  ToolRow names;
  std::string middle;
  ToolRow values;
};

std::vector<NpuRow> npu_rows(std::string_view output) {
  std::vector<NpuRow> out;
  // The table of processes follows.
  for (ToolRow& row : tool_rows(output.substr(0, output.find("Process id")), '|')) {
    std::erase(row, "");
    if (row.size() < 2) continue;
    const std::span<const std::string> cells(row);
    out.push_back(
        {npu_words(cells.first(row.size() - 2)), row[row.size() - 2], npu_words(cells.last(1))});
  }
  return out;
}

std::optional<ToolCard> npu_chip(const NpuRow& upper, const NpuRow& lower) {
  ToolCard out;
  out.pci = device::canonical_pci_address(lower.middle);
  const bool is_chip = upper.names.size() >= 2 && gpu_index_in(upper.names[0]) &&
                       upper.values.size() >= 2 && lower.values.size() >= 3 &&
                       (!out.pci.empty() || lower.middle == "NA");
  if (!is_chip) return std::nullopt;
  out.model = fmt::to_string(fmt::join(std::span(upper.names).subspan(1), " "));
  out.readings[reading::power] = tool_number(upper.values[0]);
  out.readings[reading::temperature] = tool_number(upper.values[1]);
  out.readings[reading::utilisation] = tool_number(lower.values[0]);
  const std::optional<double> used = tool_number(lower.values[lower.values.size() - 2]);
  const std::optional<double> total = tool_number(lower.values.back());
  out.readings[reading::memory_used] = used;
  if (used && total) out.readings[reading::memory_free] = *total - *used;
  return out;
}

}  // namespace

std::vector<ToolCard> read_nvidia_smi(std::string_view output) {
  constexpr std::size_t first_reading = 4;
  constexpr std::size_t name_column = first_reading + reading_kinds.size();
  std::vector<ToolCard> out;
  for (const ToolRow& row : tool_rows(output, ',')) {
    // The header and error messages have no index.
    if (row.size() <= name_column || !gpu_index_in(row[0])) continue;
    ToolCard& card = out.emplace_back();
    card.model = tool_text(fmt::to_string(fmt::join(std::span(row).subspan(name_column), ", ")));
    card.serial = tool_text(row[1]);
    card.uuid = tool_text(row[2]);
    card.pci = device::canonical_pci_address(row[3]);
    for (std::size_t i = 0; i < reading_kinds.size(); ++i)
      card.readings[i] = tool_number(row[first_reading + i]);
  }
  return out;
}

std::vector<ToolCard> read_amd_smi(std::string_view list, std::string_view statics,
                                   std::string_view metrics) {
  AmdDevices devices;
  for (const std::string_view output : {list, statics, metrics})
    add_amd_devices(output, devices);
  std::vector<ToolCard> out;
  for (const auto& [index, gpu] : devices) {
    ToolCard card = amd_card(gpu);
    if (!out.empty() && is_second_mi250_die(card, out.back())) {
      add_part(out.back(), card.readings);
    } else if (!out.empty() && is_further_partition(gpu, card, out.back())) {
      // The first partition reports the memory and sensors of the whole card.
      Readings partition;
      partition[reading::utilisation] = card.readings[reading::utilisation];
      add_part(out.back(), partition);
    } else {
      out.push_back(std::move(card));
    }
  }
  return out;
}

std::vector<ToolCard> read_npu_smi(std::string_view output) {
  const std::vector<NpuRow> rows = npu_rows(output);
  std::vector<ToolCard> out;
  std::string previous_card;
  for (std::size_t i = 0; i + 1 < rows.size(); ++i) {
    std::optional<ToolCard> chip = npu_chip(rows[i], rows[i + 1]);
    if (!chip) continue;
    const std::string& card = rows[i].names[0];
    if (card == previous_card) {
      add_part(out.back(), chip->readings);
    } else {
      out.push_back(*std::move(chip));
    }
    previous_card = card;
    ++i;
  }
  return out;
}

}  // namespace daymark::health
