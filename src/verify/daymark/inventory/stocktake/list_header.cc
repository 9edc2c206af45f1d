#include <algorithm>
#include <array>
#include <span>

#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/list_header_internal.h"

namespace daymark::stocktake::internal {

namespace {

// The most reliable words come first.

constexpr std::array<std::string_view, 22> serial_words{
    "serial",   "serials",  "sn",       "sns",          "serialno", "serialnumber",
    "序列号",   "序列號",   "产品序号", "產品序號",     "机身号",   "機身號",
    "序號",     "シリアル", "製造番号", "시리얼",       "일련번호", "seriennummer",
    "de série", "de serie", "ерийный",  "seriennummern"};
constexpr std::array<std::string_view, 18> accelerator_words{
    "gpu", "gpus", "accelerator", "accelerators", "npu",    "card",   "cards", "module", "oam",
    "sxm", "chip", "chips",       "board",        "加速卡", "加速器", "显卡",  "顯卡",   "顯示卡"};
/// Other equipment that has serials.
constexpr std::array<std::string_view, 29> other_words{
    "server", "servers", "node",   "host",      "chassis",     "rack",      "switch", "nic",
    "cpu",    "psu",     "disk",   "baseboard", "motherboard", "mainboard", "system", "box",
    "carton", "crate",   "pallet", "container", "count",       "quantity",  "服务器", "伺服器",
    "机柜",   "機櫃",    "主机",   "主機",      "节点"};
constexpr std::array<std::string_view, 12> server_words{"chassis", "机箱",   "機箱", "server",
                                                        "服务器",  "伺服器", "整机", "整機",
                                                        "system",  "node",   "host", "主机"};
constexpr std::array<std::string_view, 10> count_words{
    "count", "qty", "quantity", "number of", "no. of", "num", "per", "anzahl", "数", "數"};
constexpr std::array<std::string_view, 7> count_names{"gpus", "accelerators", "npus",    "cards",
                                                      "卡数", "卡數",         "每台卡数"};
constexpr std::array<std::string_view, 16> model_words{
    "model", "型号", "型號", "product", "产品",   "產品",        "part", "pn",
    "sku",   "type", "item", "品名",    "modell", "description", "描述", "モデル"};
constexpr std::array<std::string_view, 23> site_words{
    "hall",       "机房",   "機房",   "room",     "site",     "站点",     "站點",     "datacenter",
    "datacentre", "center", "centre", "dc",       "facility", "building", "location", "campus",
    "地点",       "地點",   "位置",   "standort", "place",    "city",     "拠点"};

using Words = std::span<const std::string_view>;

enum class Letter { lower, upper, digit, non_ascii, none };

Letter letter_of(char c) {
  if (c >= 'a' && c <= 'z') return Letter::lower;
  if (c >= 'A' && c <= 'Z') return Letter::upper;
  if (c >= '0' && c <= '9') return Letter::digit;
  return static_cast<unsigned char>(c) >= 0x80 ? Letter::non_ascii : Letter::none;
}

/// "SerialNo" and "GPU1" have two words each.
bool begins_word(Letter before, Letter next) {
  const bool is_first_of_word = before == Letter::upper && next == Letter::lower;
  return before != next && !is_first_of_word;
}

/// Returns the index of the first of `words` that the name contains, or nullopt.
std::optional<std::size_t> rank_of(const ColumnName& name, Words words) {
  const auto found =
      std::ranges::find_if(words, [&](std::string_view word) { return name.has(word); });
  if (found == words.end()) return std::nullopt;
  return static_cast<std::size_t>(found - words.begin());
}

using Names = std::vector<ColumnName>;

std::optional<std::size_t> surest_column(const Names& names, Words words,
                                         const std::vector<std::size_t>& taken) {
  std::optional<std::size_t> out;
  std::size_t least = words.size();
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::size_t rank = rank_of(names[i], words).value_or(words.size());
    const bool is_free = std::ranges::find(taken, i) == taken.end() && !is_serial_name(names[i]);
    if (!is_free || rank >= least) continue;
    least = rank;
    out = i;
  }
  return out;
}

/// True for one column, or for several whose names differ only in numbers.
bool are_family(const Names& names, const std::vector<std::size_t>& columns) {
  return std::ranges::all_of(
      columns, [&](std::size_t i) { return names[i].family() == names[columns.front()].family(); });
}

std::vector<std::size_t> serial_columns(const Names& names) {
  std::vector<std::size_t> sure;
  std::vector<std::size_t> possible;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (!is_serial_name(names[i])) continue;
    const bool is_sure = rank_of(names[i], accelerator_words).has_value();
    if (is_sure) sure.push_back(i);
    if (!is_sure && !rank_of(names[i], other_words)) possible.push_back(i);
  }
  std::vector<std::size_t>& out = sure.empty() ? possible : sure;
  if (!are_family(names, out)) out.clear();
  return std::move(out);
}

/// Matches "GPUs" and "GPU count", but not "Quantity", which counts servers on a delivery note.
bool is_count_name(const ColumnName& name) {
  if (is_serial_name(name)) return false;
  return std::ranges::find(count_names, name.joined()) != count_names.end() ||
         (rank_of(name, accelerator_words) && rank_of(name, count_words));
}

/// Finds the column of server serials, if no column has GPU serials.
std::optional<std::size_t> server_column(const Names& names) {
  std::optional<std::size_t> out;
  std::size_t least = server_words.size();
  for (std::size_t i = 0; i < names.size(); ++i) {
    const bool is_serial = is_serial_name(names[i]) || names[i].joined() == "servicetag";
    const std::size_t rank = rank_of(names[i], server_words).value_or(server_words.size() - 1);
    const bool is_other = rank_of(names[i], other_words) && !rank_of(names[i], server_words);
    if (!is_serial || is_other || rank >= least) continue;
    least = rank;
    out = i;
  }
  const std::vector<std::size_t> serials = serial_columns(names);
  const auto is_accelerator = [&](std::size_t i) {
    return i != out || rank_of(names[i], accelerator_words);
  };
  const bool is_named_server = out && rank_of(names[*out], server_words);
  // "GPU server serial" is a server's serial. If there are both "Server serial" and "Serial", the
  // latter belongs to the GPUs.
  if (is_named_server && serials == std::vector{*out}) return out;
  return std::ranges::any_of(serials, is_accelerator) ? std::nullopt : out;
}

/// Prefers "GPU model" to the server's model.
std::optional<std::size_t> model_column(const Names& names, const std::vector<std::size_t>& taken) {
  std::vector<std::size_t> others = taken;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (!rank_of(names[i], accelerator_words)) others.push_back(i);
  const std::optional<std::size_t> own = surest_column(names, model_words, others);
  return own ? own : surest_column(names, model_words, taken);
}

std::vector<std::size_t> asked_columns(const Names& names, const std::vector<std::string>& asked) {
  std::vector<std::size_t> out;
  for (const std::string& one : asked) {
    const std::string wanted = ColumnName(one).joined();
    const auto found = std::ranges::find(names, wanted, &ColumnName::joined);
    if (found == names.end()) return {};
    out.push_back(static_cast<std::size_t>(found - names.begin()));
  }
  std::ranges::sort(out);
  return out;
}

}  // namespace

ColumnName::ColumnName(std::string_view written) {
  Letter before = Letter::none;
  for (const char c : written) {
    const Letter next = letter_of(c);
    text += ascii_lower(c);
    if (next != Letter::none) {
      if (before == Letter::none || begins_word(before, next)) words.emplace_back();
      words.back() += ascii_lower(c);
    }
    before = next;
  }
}

std::string ColumnName::joined() const {
  std::string out;
  for (const std::string& word : words)
    out += word;
  return out;
}

std::string ColumnName::family() const {
  std::string out = joined();
  std::erase_if(out, [](char c) { return letter_of(c) == Letter::digit; });
  return out;
}

bool ColumnName::has(std::string_view word) const {
  const bool is_foreign = std::ranges::any_of(word, [](char c) {
    return letter_of(c) == Letter::non_ascii || letter_of(c) == Letter::none;
  });
  return is_foreign ? text.contains(word) : std::ranges::find(words, word) != words.end();
}

bool is_serial_name(const ColumnName& name) {
  const std::array<std::string_view, 2> initials{"s", "n"};
  return rank_of(name, serial_words) || !std::ranges::search(name.words, initials).empty();
}

ListColumns find_columns(const std::vector<std::string>& header,
                         const std::vector<std::string>& asked) {
  const Names names(header.begin(), header.end());
  ListColumns out;
  out.serials = asked.empty() ? serial_columns(names) : asked_columns(names, asked);
  const auto count = std::ranges::find_if(names, is_count_name);
  const std::optional<std::size_t> server = server_column(names);
  if (asked.empty() && count != names.end() && server) {
    out.serials = {*server};
    out.count = static_cast<std::size_t>(count - names.begin());
  }
  out.hall = surest_column(names, site_words, out.serials);
  std::vector<std::size_t> taken = out.serials;
  if (out.hall) taken.push_back(*out.hall);
  out.model = model_column(names, taken);
  return out;
}

}  // namespace daymark::stocktake::internal
