// Reads the number and type of each node's GPUs from the text or JSON output of `sinfo`.
#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <sstream>

#include <fmt/format.h>

#include "daymark/base/table_reader.h"
#include "daymark/inventory/census/errors.h"
#include "daymark/inventory/census/node_names_internal.h"
#include "daymark/inventory/census/readers_internal.h"
#include "daymark/inventory/census/vocabulary.h"

namespace daymark::census::internal {

namespace {

constexpr std::uint32_t gpus_of_node_max = 1024;
constexpr std::string_view no_gres = "(null)";

/// GPUs of one type.
struct Gres {
  std::string type;  ///< May be empty.
  std::uint32_t count = 0;
};

/// MIG slices, such as "gpu:1g.10gb:7", don't count as GPUs.
bool is_slice(std::string_view type) {
  return type.contains("g.") && type.contains("gb");
}

/// Consumes the text up to the next comma outside parentheses, as in "gpu:a100:4(S:0,1),nvme:1".
std::string_view take_gres(std::string_view& rest) {
  std::size_t at = 0;
  int depth = 0;
  for (; at < rest.size() && (rest[at] != ',' || depth > 0); ++at)
    depth += rest[at] == '(' ? 1 : rest[at] == ')' ? -1 : 0;
  const std::string_view out = rest.substr(0, at);
  rest.remove_prefix(std::min(at + 1, rest.size()));
  return out;
}

/// Parses "gpu:TYPE:COUNT(S:0-1)", "gpu:COUNT" or "gpu". Errors: errc::census_gres if a type has no
/// count, which happens when sinfo truncates a column.
Result<Gres> read_gres(std::string_view text) {
  text = text.substr(0, text.find('('));
  const std::size_t first = text.find(':');
  if (first == std::string_view::npos) return Gres{"", 1};
  const std::size_t last = text.rfind(':');
  const std::string_view number = text.substr(last + 1);
  Gres out;
  const auto [end, error] =
      std::from_chars(number.data(), number.data() + number.size(), out.count);
  const bool is_whole =
      !number.empty() && error == std::errc{} && end == number.data() + number.size();
  if (!is_whole || out.count > gpus_of_node_max) return fail(errc::census_gres);
  if (last > first) out.type = text.substr(first + 1, last - first - 1);
  return out;
}

bool is_gpu(std::string_view gres) {
  return gres == "gpu" || gres.starts_with("gpu:") || gres.starts_with("npu:");
}

/// Skips other resources and MIG slices.
Result<std::vector<Gres>> gpus_in(std::string_view text) {
  std::vector<Gres> out;
  while (!text.empty()) {
    const std::string_view one = take_gres(text);
    if (!is_gpu(one)) continue;
    DAYMARK_TRY(Gres gres, read_gres(one));
    if (gres.count > 0 && !is_slice(gres.type)) out.push_back(std::move(gres));
  }
  return out;
}

/// A node and its GPUs. A node appears once for each of its partitions.
struct SlurmNode {
  std::uint64_t line = 0;
  std::string name;
  std::string status;
};

void put_node(const SlurmNode& node, const std::vector<Gres>& gpus, ParsedList& out) {
  for (const Gres& gres : gpus) {
    Entry entry;
    entry.line = node.line;
    entry.count = gres.count;
    entry.facts[Fact::host] = node.name;
    entry.facts[Fact::model] = gres.type;
    entry.facts[Fact::status] = node.status;
    out.list.entries.push_back(std::move(entry));
  }
}

/// Splits a line into columns. If commas are the separator, node names can't contain any.
std::vector<std::string_view> columns_of(std::string_view line) {
  const bool has_bars = line.contains('|');
  const std::string_view between = has_bars ? "|" : " \t";
  std::vector<std::string_view> out;
  while (!line.empty()) {
    const std::size_t end = std::min(line.find_first_of(between), line.size());
    const std::string_view cell = trimmed(line.substr(0, end));
    if (!cell.empty() || has_bars) out.push_back(cell);
    line.remove_prefix(std::min(end + 1, line.size()));
  }
  const std::size_t comma = out.size() == 1 ? out[0].find(",gpu") : std::string_view::npos;
  if (comma != std::string_view::npos) {
    out.push_back(out[0].substr(comma + 1));
    out[0] = out[0].substr(0, comma);
  }
  return out;
}

/// The column positions. Without a header, the first column is the node.
struct SinfoHead {
  std::size_t node = 0;
  std::optional<std::size_t> state;
  bool has_fixed_columns = false;  ///< True for sinfo -O, which truncates long values.
};

/// The default column width of sinfo -O.
constexpr std::size_t fixed_width = 20;

std::optional<SinfoHead> head_in(std::string_view line,
                                 const std::vector<std::string_view>& cells) {
  constexpr auto nodes = std::to_array<std::string_view>({"NODELIST", "HOSTNAMES", "NODEHOST"});
  const auto found = std::ranges::find_first_of(cells, nodes);
  if (found == cells.end()) return std::nullopt;
  SinfoHead out;
  out.node = static_cast<std::size_t>(found - cells.begin());
  const std::size_t gres = line.find("GRES");
  out.has_fixed_columns = gres != std::string_view::npos && gres > 0 && gres % fixed_width == 0;
  const auto state = std::ranges::find(cells, std::string_view("STATE"));
  if (state != cells.end()) out.state = static_cast<std::size_t>(state - cells.begin());
  return out;
}

Outcome<void> take_line(const std::vector<std::string_view>& cells, const SinfoHead& head,
                        SlurmNode node, ParsedList& out) {
  const auto gres = std::ranges::find_if(cells, is_gpu);
  if (gres == cells.end() || head.node >= cells.size()) return {};
  const std::string subject = fmt::format("{}, line {}", out.list.file, node.line);
  if (head.has_fixed_columns && gres->size() == fixed_width)
    return refuse(errc::census_gres, subject, std::string(*gres));
  DAYMARK_TRY(const std::vector<Gres> gpus, about(gpus_in(*gres), subject));
  DAYMARK_TRY(const auto names, about(node_names(cells[head.node]), subject));
  if (head.state && *head.state < cells.size()) node.status = cells[*head.state];
  for (const std::string& name : names) {
    node.name = name;
    put_node(node, gpus, out);
  }
  return {};
}

}  // namespace

bool is_sinfo(std::string_view text) {
  for (std::size_t at = text.find("gpu:"); at != std::string_view::npos;
       at = text.find("gpu:", at + 1)) {
    const bool begins = at == 0 || std::string_view(" \t|,\n").contains(text[at - 1]);
    if (begins) return true;
  }
  return text.starts_with("NODELIST") || text.contains(no_gres);
}

Outcome<void> read_sinfo(std::string_view text, ParsedList& out) {
  SinfoHead head;
  std::uint64_t line = 0;
  const char line_end = text.contains('\n') ? '\n' : '\r';
  while (!text.empty()) {
    ++line;
    const std::size_t end = std::min(text.find(line_end), text.size());
    const std::string_view row = trimmed(text.substr(0, end));
    const std::vector<std::string_view> cells = columns_of(row);
    text.remove_prefix(std::min(end + 1, text.size()));
    const SlurmNode node{line, {}, {}};
    if (const auto found = head_in(row, cells)) {
      head = *found;
    } else {
      DAYMARK_CHECK(take_line(cells, head, node, out));
    }
  }
  return {};
}

Outcome<void> take_slurm_node(const JsonItem& item, ParsedList& out) {
  const bool is_old = item.at("gres/total").empty() && item.at("nodes/nodes/0").empty();
  const std::string_view gres = is_old ? item.at("gres") : item.at("gres/total");
  const std::string subject = fmt::format("{}, line {}", out.list.file, item.line);
  DAYMARK_TRY(const std::vector<Gres> gpus, about(gpus_in(gres), subject));
  const std::string_view state = item.at(is_old ? "state" : "node/state/0");
  SlurmNode node{item.line, std::string(item.at("name")), std::string(state)};
  if (is_old) {
    if (node.status.empty()) node.status = item.at("state/0");
    put_node(node, gpus, out);
    return {};
  }
  for (std::size_t i = 0;; ++i) {
    const std::string_view listed = item.at(fmt::format("nodes/nodes/{}", i));
    if (listed.empty()) return {};
    DAYMARK_TRY(const auto names, about(node_names(listed), subject));
    for (const std::string& name : names) {
      node.name = name;
      put_node(node, gpus, out);
    }
  }
}

}  // namespace daymark::census::internal
