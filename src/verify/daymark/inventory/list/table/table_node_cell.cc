#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/host_list.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/model_words_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_count_cells_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

constexpr std::string_view host_digits = "0123456789";

/// Splits "gpu07" into "gpu" and "07".
std::pair<std::string_view, std::string_view> stem_and_number(std::string_view name) {
  const std::size_t at = name.find_last_not_of(host_digits) + 1;
  return {name.substr(0, at), name.substr(at)};
}

/// "rack1-03", "c7-2" and "ip-10-0-1-23" are names.
bool may_be_range(std::string_view stem, std::string_view first, std::string_view last) {
  const bool is_padded = first.starts_with('0') || last.starts_with('0');
  return std::ranges::count(stem, '-') <= 2 && parse_digits(last) > parse_digits(first) &&
         (!is_padded || first.size() == last.size());
}

/// Writes a word in Slurm's notation. `stem` is that of the previous word, as in "gpu01-04,07".
std::string slurm_notation_of(std::string_view word, std::string_view stem, NodeCell& out) {
  if (word.starts_with('[') || trim(word, "0123456789-~/").empty()) {
    std::string numbers(trim(word, "[]"));
    std::ranges::replace(numbers, '~', '-');
    std::ranges::replace(numbers, '/', ',');
    return fmt::format("{}[{}]", stem, numbers);
  }
  if (word.contains('[')) return std::string(word);
  if (const std::size_t slash = word.find('/'); slash != std::string_view::npos) {
    const auto [own, number] = stem_and_number(word.substr(0, slash));
    return number.empty() ? std::string(word)
                          : fmt::format("{}{},{}", own, number,
                                        slurm_notation_of(word.substr(slash + 1), own, out));
  }
  for (std::size_t at = 0; (at = word.find_first_of("-~", at + 1)) != std::string_view::npos;) {
    const auto [own, first] = stem_and_number(word.substr(0, at));
    const auto [other, last] = stem_and_number(word.substr(at + 1));
    if (first.empty() || last.empty() || (!other.empty() && other != own)) continue;
    const bool may_be_name = word[at] == '-' && other.empty();
    if (may_be_name && !may_be_range(own, first, last)) continue;
    out.may_be_name |= may_be_name;
    return fmt::format("{}[{}-{}]", own, first, last);
  }
  out.is_unclear = out.is_unclear || word.contains('~');
  return std::string(word);
}

char plain_node_character(char c, bool is_in_brackets) {
  if (is_in_brackets) return c == '~' ? '-' : c;
  return std::string_view(";\n&+").contains(c) ? ',' : c;
}

/// Uses "~" for every sign of a range, and puts no spaces around it or inside brackets.
std::string plain_node_text(std::string_view cell) {
  constexpr std::size_t size_max = 2048;
  std::string text(utf8_prefix(cell, size_max));
  for (const std::string_view sign :
       {"–", "〜", "～", "至", " to ", "…", "...", "..", " - ", " ~", "~ "}) {
    for (std::size_t at = text.find(sign); at != std::string::npos; at = text.find(sign))
      text.replace(at, sign.size(), "~");
  }
  std::string out;
  bool is_in_brackets = false;
  for (const char c : fold_to_ascii(text)) {
    is_in_brackets = c == '[' || (is_in_brackets && c != ']');
    if (is_in_brackets && (c == ' ' || c == '\n')) continue;
    if (!out.empty() && ((c ^ out.back()) & 0x80) != 0 && leading_digits({&out.back(), 1}) == 1)
      out += ' ';
    out += plain_node_character(c, is_in_brackets);
  }
  return out;
}

bool is_node_unit(std::string_view word) {
  return word.starts_with("台") || word.starts_with("대") ||
         label_of(word).has_only(term::server | term::servers);
}

/// Finds a number at the start, alone in parentheses, or before a word such as "nodes".
void find_node_number(std::string_view text, NodeCell& out) {
  const std::vector<std::string_view> words = split_tokens(text, " ,(");
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string_view next = i + 1 < words.size() ? trim(words[i + 1], ")") : "";
    const bool has_unit = is_node_unit(next);
    const std::string_view word =
        trim(words[i].substr(has_unit ? words[i].rfind('~') + 1 : 0), "xX*)");
    const auto number = parse_digits(word);
    if (!number || word.size() > 6 || word.starts_with('0')) continue;
    const bool is_apart =
        words[i].ends_with(')') && words[i].data() != text.data() && words[i].data()[-1] == '(';
    if (i > 0 && !has_unit && !is_apart && !words[i].starts_with('*') &&
        !words[i].starts_with('x') && words[i - 1] != "*") {
      // "3, 2" has the numbers of two kinds of node.
      out.is_unclear = out.is_unclear || (i == 1 && out.number && text.contains(','));
      continue;
    }
    out.is_unclear =
        out.is_unclear || words[i].contains('~') || (out.number && out.number != number);
    out.number = number;
    out.has_unit |= has_unit && !label_of(next).has_only(0);
  }
}

/// Reads "12" and "4+6".
std::optional<std::uint32_t> plain_node_number(std::string_view cell) {
  if (const auto number = read_whole_number(cell); number && *number <= table_count_max)
    return static_cast<std::uint32_t>(*number);
  const std::size_t plus = cell.find('+');
  if (plus >= 8 || cell.size() >= 32) return std::nullopt;
  const auto first = plain_node_number(trim(cell.substr(0, plus)));
  const auto rest = plain_node_number(trim(cell.substr(plus + 1)));
  return first && rest ? std::optional(*first + *rest) : std::nullopt;
}

/// Returns the hosts between two commas in Slurm's notation. `stem` is carried from item to item.
std::string hosts_of_item(std::string_view item, std::string& stem, NodeCell& out) {
  const std::vector<std::string_view> words = split_tokens(item);
  std::string list;
  for (const std::string_view word : words) {
    const bool is_number = trim(word, host_digits).empty();
    if (!has_ascii_digit(word) && words.size() > 1) stem = word;
    if ((!has_ascii_digit(word) || is_number) && words.size() > 1) continue;
    if (stem.empty() && leading_digits(word) > 0 && trim(word, "0123456789-~/").empty())
      out.is_unclear |= !is_number;
    list += slurm_notation_of(word, stem, out) + ",";
    const std::size_t dash = out.may_be_name ? word.rfind('-') : word.size();
    stem = stem_and_number(word.substr(0, std::min(word.find_first_of("[~"), dash))).first;
  }
  return list;
}

/// Returns the hosts in "3 (gpu01-03)" or "1 (gpu07)", but not the models in "2 (A30, L40)".
std::vector<std::string> hosts_in_parentheses(std::string_view text) {
  const std::vector<std::string_view> parts = split_tokens(text, "()");
  if (parts.size() != 2 || parts[1][0] < 'a' || parts[1][0] > 'z') return {};
  std::vector<std::string> hosts = read_node_cell(parts[1]).hosts;
  if (hosts.empty() && !parts[1].contains(' ')) hosts.emplace_back(parts[1]);
  std::erase_if(hosts, [](const std::string& host) {
    return !has_ascii_digit(host) || type_of(host).size() == host.size();
  });
  return hosts;
}

}  // namespace

NodeCell read_node_cell(std::string_view cell) {
  NodeCell out{plain_node_number(cell)};
  if (out.number || (cell.find_first_of("[~,;/-. \n") == std::string_view::npos &&
                     is_printable_ascii(cell) && leading_digits(cell) == 0))
    return out;
  const std::string text = plain_node_text(cell);
  find_node_number(text, out);
  const bool is_stated = out.has_unit && !out.is_unclear;
  const bool starts_with_number = out.number && leading_digits(text) > 0;
  std::string list;
  std::string stem;
  const std::string_view outside = std::string_view(text).substr(0, text.find('('));
  for (const std::string_view item : split_outside_brackets(outside, ','))
    list += hosts_of_item(item, stem, out);
  const std::optional<HostList> hosts = HostList::parse(list);
  out.is_unclear = !is_stated && (out.is_unclear || !hosts);
  // Words such as "DGX A100 80GB" describe nodes, and do not list them.
  const bool is_list = list.contains('[') || (text.contains(',') && !starts_with_number) ||
                       text.contains('/') || (stem.size() > 1 && text.starts_with(stem));
  if (hosts && is_list && (hosts->size() > 1 || cell.contains('['))) out.hosts = hosts->names();
  if (!out.number || out.hosts.size() == out.number) return out;
  out.is_unclear |= out.hosts.size() > 1 && !out.has_unit;
  out.hosts = hosts_in_parentheses(text);
  if (out.hosts.size() != out.number) out.hosts.clear();
  return out;
}

}  // namespace daymark::census::internal
