// Reads the cells that say how many GPUs a node has, and how many nodes there are.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/host_list.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/model_names_internal.h"
#include "daymark/inventory/list/slurm_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {
namespace {

using GpuWords = std::span<const std::string>;

constexpr std::string_view factor_signs = "X * 张 張 块 片 个 個 颗 枚 基 台 장 개 PC PCS EA UNITS";

/// Returns the model at the start of `words`, which may be a mere "3090" or "1080Ti".
std::string gpu_model_at(GpuWords words) {
  if (auto model = model_at(words)) return std::move(model->type);
  const std::string& word = words.front();
  const bool is_geforce = leading_digits(word) == 4 && word[0] <= '5' && word[1] == '0' &&
                          word[2] >= '6' && word[3] == '0' &&
                          (word.size() == 4 || word.ends_with("TI"));
  return is_geforce ? word : "";
}

bool is_gpu_word_at(GpuWords words) {
  return !gpu_model_at(words).empty() || meaning_at(words).meaning == WordMeaning::accelerator;
}

bool is_other_thing_at(GpuWords words) {
  const std::string_view unit =
      std::string_view(words.front()).substr(leading_digits(words.front()));
  const WordMeaning meaning = meaning_at(words).meaning;
  return is_listed_word(unit, "W G GB GIB GO MB TB GBPS GHZ CORE CORES 核 GRACE INTEL POWER9") ||
         (meaning >= WordMeaning::part && meaning <= WordMeaning::processor);
}

/// A cell may begin with a number in words, as in "Dual V100".
std::optional<std::uint32_t> factor_at(GpuWords words, std::size_t at) {
  const std::vector<std::string_view> names =
      split_tokens("SINGLE DUAL TRIPLE QUAD ONE TWO THREE FOUR");
  const auto name = std::ranges::find(names, words[at]);
  if (at > 0 || words.size() < 2 || name == names.end())
    return parse_digits(trim_right(words[at], "X"));
  return static_cast<std::uint32_t>((name - names.begin()) % 4 + 1);
}

/// True if the words after a number name GPUs. After a factor, unknown words may come first.
bool leads_to_gpus(GpuWords rest, bool is_factor) {
  for (; !rest.empty(); rest = rest.subspan(1)) {
    // NVIDIA also makes network adapters.
    if (rest[0] == "NVIDIA") return rest.size() == 1 || !is_other_thing_at(rest.subspan(1));
    if (rest[0] == "卡" || is_gpu_word_at(rest)) return true;
    const bool is_vendor = is_listed_word(rest[0], "AMD HUAWEI INTEL HYGON HGX");
    if (!is_vendor && (!is_factor || is_other_thing_at(rest) || leading_digits(rest[0]) > 0)) break;
  }
  return false;
}

/// Reads a number that precedes what it counts, as in "8x H20", "4 A100", "8-GPU" and "8卡".
std::optional<std::uint32_t> count_before_gpus(GpuWords words, std::size_t at, bool about_gpus) {
  const std::optional<std::uint32_t> number = factor_at(words, at);
  if (!number || !gpu_model_at(words.subspan(at)).empty()) return std::nullopt;
  if (at > 0 && is_listed_word(words[at - 1], "X * PCIE GEN SXM RTX GTX PRO MAX FX"))
    return std::nullopt;
  GpuWords rest = words.subspan(at + 1);
  const bool has_sign = !rest.empty() && is_listed_word(rest[0], factor_signs);
  rest = rest.subspan(has_sign ? 1 : 0);
  const bool is_factor = has_sign || words[at].ends_with('X');
  const bool is_first = at == 0 || is_listed_word(words[at - 1], "各 每 각 EACH JE");
  if (about_gpus && is_first && (is_factor || rest.empty() || !is_other_thing_at(rest)))
    return number;
  return (is_factor || *number <= 16) && leads_to_gpus(rest, is_factor) ? number : std::nullopt;
}

/// "4/3/2 H20", "4× / 2× H20", "5 of 8" and "2-4" are several numbers.
bool has_number_beside(GpuWords words, std::size_t at) {
  const auto is_small = [&](std::size_t i) {
    return i < words.size() && parse_digits(trim_right(words[i], "X")).value_or(99) <= 16;
  };
  if (at + 2 < words.size() && is_listed_word(words[at + 1], "OF OUT DE VON SUR TO") &&
      !is_gpu_word_at(words.subspan(at + 2)) && words[at + 2] != "NVIDIA")
    return true;
  const bool has_sign = at + 1 < words.size() && is_listed_word(words[at + 1], factor_signs);
  const std::size_t next = at + (has_sign ? 2 : 1);
  return is_small(at - 1) ||
         (is_small(next) &&
          !is_other_thing_at(words.subspan(std::min(next + 1, words.size() - 1))));
}

/// Reads the factor in "H20 x8" or "H20 * 8", but not the width in "PCIe x16".
std::optional<std::uint32_t> count_after_gpus(GpuWords words, std::size_t at) {
  const bool is_apart = (words[at] == "X" || words[at] == "*") && at + 1 < words.size();
  const auto number = is_apart                     ? parse_digits(words[at + 1])
                      : words[at].starts_with('X') ? parse_digits(words[at].substr(1))
                                                   : std::nullopt;
  const GpuWords rest = words.subspan(std::min(words.size(), at + (is_apart ? 2 : 1)));
  const bool is_width = number == 16U && words[at] != "*" && std::ranges::count(words, "PCIE") > 0;
  const bool follows_number = at > 0 && words[at - 1].size() <= 2 && parse_digits(words[at - 1]);
  return is_width || follows_number || number > 999U || (!rest.empty() && rest[0] == "GB")
             ? std::nullopt
             : number;
}

struct GpuClause {
  std::vector<std::uint32_t> counts = {};
  std::string model = {};
  bool has_gpu = false;
  bool is_unclear = false;
};

GpuClause read_gpu_clause(GpuWords words, bool about_gpus) {
  GpuClause out;
  for (std::size_t at = 0; at < words.size(); ++at) {
    auto count = count_before_gpus(words, at, about_gpus);
    out.is_unclear |= count && has_number_beside(words, at);
    if (!count && (out.has_gpu || about_gpus)) count = count_after_gpus(words, at);
    if (count) out.counts.push_back(*count);
    if (out.model.empty()) out.model = gpu_model_at(words.subspan(at));
    out.has_gpu = out.has_gpu || is_gpu_word_at(words.subspan(at));
    out.is_unclear |= is_listed_word(words[at], "OR OU ODER UP 或 MIG VGPU VGPUS SLICE SLICES");
  }
  return out;
}

/// Adds the text between two commas or plus signs.
void add_gpu_clause(std::string_view text, bool about_gpus, GpuCell& out) {
  const std::vector<std::string> words = split_words(text);
  auto [counts, model, has_gpu, is_unclear] = read_gpu_clause(words, about_gpus);
  if (!has_gpu && counts.empty()) return;
  is_unclear |= !counts.empty() && std::ranges::count(counts, counts[0]) != std::ssize(counts);
  is_unclear |= counts.size() > 1 && chip_types_in(text).size() > 1;
  if (is_unclear) out.state = GpuCell::unclear;
  const bool is_only_count = words.size() <= 3 && words.back() == "卡";
  if (model.empty() && about_gpus && has_gpu && !is_only_count)
    model = trim(trim(text, "0123456789"), "xX* ");
  if (!counts.empty() || !model.empty() || out.terms.empty())
    out.terms.push_back({counts.empty() ? 0 : counts[0], std::move(model)});
}

GpuCell gpu_cell_of_gres(std::string_view text) {
  const auto devices = text.contains(' ') ? nullptr : GresReader().read(text);
  if (!devices || devices->has_uncounted) return {GpuCell::unclear};
  GpuCell out{GpuCell::counted, static_cast<std::uint32_t>(devices->total()), {}, true};
  for (const NodeDevices::Group& group : devices->groups)
    out.terms.push_back({group.count, group.model});
  return out;
}

/// Splits the text outside parentheses into clauses, and returns the text inside.
std::string add_gpu_clauses(std::string text, bool about_gpus, GpuCell& out) {
  std::string inside;
  for (std::size_t open = text.find('('); open != std::string::npos; open = text.find('(', open)) {
    const std::size_t size = std::min(text.find(')', open), text.size()) - open;
    inside += text.substr(open + 1, size - 1) + ",";
    text.replace(open, size + 1, " ");
  }
  for (const std::string_view word : {" and ", " with ", " w/ "}) {
    for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word))
      text.replace(at, word.size(), ",");
  }
  for (const std::string_view clause : split_tokens(text, "+,;&\n")) {
    // After a count, "2x 200Gb" or "4 links" is about something else.
    add_gpu_clause(trim(clause), about_gpus && out.terms.empty(), out);
    const std::vector<std::string> words = split_words(clause);
    const bool is_unknown_model = about_gpus && words.size() == 2 && words[0].ends_with('X') &&
                                  leading_digits(words[0]) > 0 && words[1].size() < 9 &&
                                  leading_digits(words[1]) == 0 &&
                                  !is_other_thing_at(GpuWords(words).subspan(1)) &&
                                  !is_gpu_word_at(GpuWords(words).subspan(1));
    // "36 standard, 24 reserved" has two numbers of GPUs.
    const bool is_second_number =
        about_gpus && out.terms.size() == 1 && out.terms[0].model.empty() && words.size() > 1 &&
        parse_digits(words[0]) && !is_other_thing_at(GpuWords(words).subspan(1));
    if ((is_unknown_model || is_second_number) && clause.data() != text.data())
      out.state = GpuCell::unclear;
  }
  return inside;
}

/// True if a remark is about some of the nodes, as in "k[3-4] have 8" or "two nodes have 3".
bool has_exception(std::string_view remark) {
  std::uint64_t terms = 0;
  for (const std::string_view word : split_tokens(remark, " ,"))
    terms |= label_of(word).terms;
  return remark.contains('[') ||
         (has_ascii_digit(remark) && (terms & (term::server | term::servers)) != 0 &&
          (terms & term::per) == 0);
}

/// True for a text such as "no", "CPU only" or "无 GPU".
bool denies_gpus(std::string_view lower) {
  const auto is_at_edge = [&](std::string_view word) {
    return lower.starts_with(word) || lower.ends_with(word);
  };
  return !has_ascii_digit(lower) &&
         (is_listed_word(
              lower.substr(0, lower.find_first_of(" -", 1)),
              "- no não nein non false none cpu without sin sem kein keine — ✗ ❌ × 否") ||
          std::ranges::any_of(std::array{"无", "無", "没有", "沒有", "不含", "なし", "없음"},
                              is_at_edge));
}

/// In a column of GPUs, an unknown word with a digit is a model.
bool may_be_unknown_model(std::string_view text) {
  const auto is_small = [](const std::string& word) {
    return parse_digits(word).value_or(99) <= 16;
  };
  return text.find_first_of("0123456789") - 1 < text.size() && text[0] != '-' &&
         std::ranges::none_of(split_words(text), is_small);
}

/// The model and its number may be in separate clauses, as in "H20, 8 GPUs", or `inside`
/// parentheses.
void join_gpu_terms(const GpuCell& inside, GpuCell& out) {
  const bool has_count = std::ranges::any_of(out.terms, &GpuCell::Term::count);
  if (out.terms.empty()) out = inside;
  if (out.terms.size() == 1 && !inside.terms.empty()) {
    if (!has_count && inside.terms[0].count <= 16) out.terms[0].count = inside.terms[0].count;
    if (out.terms[0].model.empty()) out.terms[0].model = inside.terms[0].model;
  }
  const auto named =
      std::ranges::find_if(out.terms, [](const auto& one) { return !one.model.empty(); });
  const std::string model = named == out.terms.end() ? "" : named->model;
  for (GpuCell::Term& one : out.terms) {
    if (one.model.empty()) one.model = model;
    if (one.count == 0 && one.model != model && has_count) out.state = GpuCell::unclear;
    out.count += std::min(one.count, table_count_max / 256);
  }
  if (out.count > 0) std::erase_if(out.terms, [](const auto& one) { return one.count == 0; });
}

GpuCell gpu_cell_of_words(const std::string& text, bool about_gpus) {
  GpuCell out;
  const std::string inside = add_gpu_clauses(text, about_gpus, out);
  GpuCell more;
  (void)add_gpu_clauses(inside, about_gpus || !out.terms.empty(), more);
  join_gpu_terms(more, out);
  const bool has_nodes = read_node_cell(text).has_unit || text.starts_with('-') ||
                         has_exception(inside) || text.find_first_of("<>~") == 0;
  if (out.state == GpuCell::unclear || (has_nodes && out.count > 0)) return {GpuCell::unclear};
  out.is_per_node = contains_listed_part(ascii_lower(text), "each per /node 每 各 각 /台");
  out.state = about_gpus ? GpuCell::unclear : GpuCell::none;
  if (!out.terms.empty() || (about_gpus && may_be_unknown_model(text)))
    out.state = GpuCell::uncounted;
  if (out.count > 0) out.state = GpuCell::counted;
  return out;
}

}  // namespace

GpuCell read_gpu_cell(std::string_view cell, bool about_gpus) {
  constexpr std::size_t size_max = 512;
  const std::string text = fold_to_ascii(trim(utf8_prefix(cell, size_max), " '\"="));
  if (about_gpus && text.starts_with('#') && text != "#N/A") return {GpuCell::unclear};
  if (is_missing_value(text) || (about_gpus && denies_gpus(ascii_lower(text)))) return {};
  if (const auto number = read_whole_number(text)) {
    if (!about_gpus || *number == 0) return {};
    return *number > table_count_max
               ? GpuCell{GpuCell::unclear}
               : GpuCell{GpuCell::counted, static_cast<std::uint32_t>(*number)};
  }
  if (has_accelerator_gres(text) &&
      (!text.contains(": ") || text.starts_with("gpu:") != text.starts_with("gpu: ")))
    return gpu_cell_of_gres(text);
  return gpu_cell_of_words(text, about_gpus);
}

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
