#include <algorithm>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/model_names_internal.h"
#include "daymark/inventory/list/model_words_internal.h"
#include "daymark/inventory/list/slurm_gres_internal.h"
#include "daymark/inventory/list/table/table_cell_internal.h"
#include "daymark/inventory/list/table/table_count_cells_internal.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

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

/// True if the words behind a number name GPUs. After a factor, unknown words may come first.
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

}  // namespace daymark::census::internal
