// A description is read clause by clause. The first clause that names anything says what the item
// is, and the later ones describe it: "H100, passive heatsink" is a GPU, but "H100 heatsink" is
// not.
#include "daymark/inventory/list/model_kind.h"

#include <algorithm>
#include <charconv>
#include <memory>
#include <set>
#include <span>
#include <vector>

#include "daymark/base/text.h"
#include "daymark/inventory/list/model_names_internal.h"

namespace daymark::census {

namespace {

using internal::leading_digits;
using internal::WordMeaning;

/// Only the start of a long text is examined, which bounds the work per row.
constexpr std::size_t description_bytes_max = 512;

/// A word, a phrase or the name of a model.
struct DescriptionTerm {
  WordMeaning meaning = WordMeaning::none;
  std::string text;  ///< The first word, or the type of a model.
};

using DescriptionTerms = std::span<const DescriptionTerm>;

std::vector<DescriptionTerm> description_terms(std::string_view description) {
  const std::vector<std::string> words =
      internal::split_words(utf8_prefix(description, description_bytes_max));
  std::vector<DescriptionTerm> out;
  for (std::span<const std::string> rest = words; !rest.empty();) {
    const internal::KnownWords known = internal::meaning_at(rest);
    auto model = internal::model_at(rest);
    if (model && model->words >= known.words) {
      out.push_back({WordMeaning::model, std::move(model->type)});
      rest = rest.subspan(model->words);
    } else {
      out.push_back({known.meaning, rest.front()});
      rest = rest.subspan(known.words);
    }
  }
  return out;
}

bool has_meaning(DescriptionTerms terms, WordMeaning meaning) {
  return std::ranges::find(terms, meaning, &DescriptionTerm::meaning) != terms.end();
}

bool is_one_of_words(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

bool is_accelerator_term(const DescriptionTerm& term) {
  return term.meaning == WordMeaning::model || term.meaning == WordMeaning::accelerator ||
         term.meaning == WordMeaning::platform;
}

/// Returns an empty text beyond either end. An index of -1 wraps around to such a position.
std::string_view term_text(DescriptionTerms terms, std::size_t at) {
  return at < terms.size() ? std::string_view(terms[at].text) : std::string_view();
}

/// Returns 0 unless the word is a number of at most `digits_max` digits, followed by `unit`.
std::uint32_t small_number(std::string_view word, std::string_view unit = {},
                           std::size_t digits_max = 2) {
  const std::size_t digits = leading_digits(word);
  std::uint32_t out = 0;
  if (digits <= digits_max && word.substr(digits) == unit)
    std::from_chars(std::to_address(word.begin()), std::to_address(word.begin()) + digits, out);
  return out;
}

/// Matches the words that follow a number of cards in Chinese and Japanese.
bool is_measure_word(std::string_view word) {
  return is_one_of_words(word, {"张", "張", "块", "颗", "顆", "枚", "基"});
}

/// Reads a count with a sign that starts at `at`: "8x H20", "8 * NVIDIA H20" or "8张H20".
std::uint32_t leading_factor(DescriptionTerms terms, std::size_t at) {
  const std::string_view next = term_text(terms, at + 1);
  const bool has_sign = is_one_of_words(next, {"X", "*"}) || is_measure_word(next);
  std::size_t counted = at + (has_sign ? 2 : 1);
  while (is_one_of_words(term_text(terms, counted), {"NVIDIA", "AMD", "HUAWEI", "INTEL", "HYGON"}))
    ++counted;
  if (counted >= terms.size() || !is_accelerator_term(terms[counted])) return 0;
  // "MI-300X GPU" is not a count.
  const std::size_t digits_max = terms[counted].meaning == WordMeaning::model ? 3 : 2;
  return small_number(terms[at].text, has_sign ? "" : "X", digits_max);
}

/// Reads a count that starts at `at` and precedes what it counts: "8x H20", "8-GPU" or "8卡".
std::uint32_t leading_count(DescriptionTerms terms, std::size_t at) {
  const std::string_view word = terms[at].text;
  const std::string_view next = term_text(terms, at + 1);
  const std::uint32_t number = small_number(word);
  if (const auto joined = small_number(word, "GPU") + small_number(word, "GPUS")) return joined;
  if (next == "卡" && is_one_of_words(word, {"四", "八"})) return word == "四" ? 4 : 8;
  if (number == 0) return leading_factor(terms, at);
  if (next == "卡") return number;
  if (is_one_of_words(term_text(terms, at - 1), {"SLOT", "BAY", "GEN", "PCIE", "SXM", "GPU"}) &&
      !is_one_of_words(next, {"X", "*"}))
    return 0;
  if (!is_one_of_words(next, {"GPU", "GPUS", "NPU", "NPUS"})) return leading_factor(terms, at);
  // The first number in "Server 3 GPU 1" is not a count.
  const std::string_view index = term_text(terms, at + 2);
  return small_number(index) > 0 || index == "0" ? 0 : number;
}

/// Reads "x8" or "x 8" at `at`. "x16" is the width of a link if more words follow in its clause.
std::uint32_t trailing_factor(DescriptionTerms terms, std::size_t at) {
  const std::string_view word = terms[at].text;
  if (word == "X") return small_number(term_text(terms, at + 1), "", 3);
  const bool is_last = at + 1 == terms.size() || terms[at + 1].meaning >= WordMeaning::clause;
  if (!word.starts_with('X') || (word == "X16" && !is_last)) return 0;
  return small_number(word.substr(1), "", 3);
}

/// Reads a count after the accelerator at `at`: "H20 96GB x8", "H20*8" or "H20 8基". The width of
/// a link, as in "PCIe x8" or "x16 passive", and the variant in "MLU370-X8" are not counts.
std::uint32_t trailing_count(DescriptionTerms terms, std::size_t at) {
  bool may_be_name = terms[at].text.starts_with("MLU");
  for (std::size_t i = at + 1; i < terms.size() && terms[i].meaning == WordMeaning::none; ++i) {
    const std::string_view word = terms[i].text;
    // In "H20 2*CPU" and "267 x 111 mm", the sign belongs to the number before it.
    const std::uint32_t before = small_number(terms[i - 1].text, "", 3);
    if (before > 0 && is_one_of_words(word, {"*", "X"})) return 0;
    if (before > 0 && is_measure_word(word)) return before;
    if (word == "*") return small_number(term_text(terms, i + 1), "", 3);
    may_be_name = may_be_name || word.starts_with("PCI") || word.starts_with("GEN");
    const std::uint32_t number = trailing_factor(terms, i);
    if (number > 0 && !may_be_name) return number;
  }
  return 0;
}

std::uint32_t stated_count(DescriptionTerms terms) {
  for (std::size_t at = 0; at < terms.size(); ++at) {
    const std::uint32_t count =
        is_accelerator_term(terms[at]) ? trailing_count(terms, at) : leading_count(terms, at);
    if (count > 0) return count;
  }
  return 0;
}

/// Any text between a model and a final "graphics card" describes the card.
DescriptionTerms without_card_features(DescriptionTerms clause) {
  const auto model = std::ranges::find(clause, WordMeaning::model, &DescriptionTerm::meaning);
  if (model == clause.end() || clause.back().meaning != WordMeaning::accelerator) return clause;
  const bool is_card = is_one_of_words(clause.back().text, {"GRAPHICS", "VIDEO", "显", "顯", "グ"});
  return is_card ? DescriptionTerms(clause.begin(), model + 1) : clause;
}

/// True if a word such as "adapter" or "CPU" is the item itself.
bool is_about_general_part(DescriptionTerms clause, bool lists_features) {
  if (!has_meaning(clause, WordMeaning::general_part) &&
      !has_meaning(clause, WordMeaning::processor))
    return false;
  if (has_meaning(clause, WordMeaning::server))
    return has_meaning(clause.last(1), WordMeaning::general_part);
  if (has_meaning(clause, WordMeaning::platform))
    return !lists_features || clause.back().text == "BOARD";
  return !has_meaning(clause, WordMeaning::model) && !has_meaning(clause, WordMeaning::accelerator);
}

/// True if a part in the clause is the item itself. After "24GB" or "8x", a clause may continue to
/// list the features of a card or the contents of a server.
bool is_about_part(DescriptionTerms clause) {
  const bool is_platform = has_meaning(clause, WordMeaning::platform);
  bool is_server = false;
  bool is_accelerator = false;
  bool lists_features = false;
  bool lists_contents = false;
  for (const auto& [meaning, text] : clause) {
    if (meaning == WordMeaning::part && !lists_contents) return true;
    // A "V100 GPU board" is a card, but an "HGX H100 GPU board" carries several.
    const bool is_card = is_accelerator && text == "GPU" && !is_platform;
    if (meaning == WordMeaning::feature && !lists_features && !lists_contents && !is_card)
      return true;
    const std::size_t digits = leading_digits(text);
    const std::string_view unit = digits > 0 ? std::string_view(text).substr(digits) : "";
    lists_features = lists_features || (is_accelerator && is_one_of_words(unit, {"G", "GB"}));
    lists_contents = lists_contents || (is_server && (unit == "X" || text == "*" || text == "X"));
    is_server = is_server || meaning == WordMeaning::server;
    is_accelerator = is_accelerator || meaning == WordMeaning::model;
  }
  return !lists_contents && is_about_general_part(clause, lists_features);
}

ItemKind kind_of_clause(DescriptionTerms clause) {
  if (is_about_part(without_card_features(clause))) return ItemKind::other_part;
  if (has_meaning(clause, WordMeaning::server)) return ItemKind::server;
  if (has_meaning(clause, WordMeaning::model) || has_meaning(clause, WordMeaning::accelerator))
    return ItemKind::accelerator;
  const bool is_hgx = std::ranges::count(clause, "HGX", &DescriptionTerm::text) > 0;
  return is_hgx ? ItemKind::server : ItemKind::unknown;
}

/// Removes and returns the terms before the next comma, "with" or "for".
DescriptionTerms cut_clause(DescriptionTerms& terms) {
  const auto end = std::ranges::find_if(
      terms, [](const DescriptionTerm& term) { return term.meaning >= WordMeaning::clause; });
  const DescriptionTerms out(terms.begin(), end);
  terms = {end, terms.end()};
  return out;
}

/// The next clause can name the item after all, as in "GPU, riser 2" or "HGX H20 (baseboard)".
ItemKind kind_after_accelerator(DescriptionTerms first, DescriptionTerms rest) {
  if (rest.empty() || rest.front().meaning != WordMeaning::clause) return ItemKind::accelerator;
  rest = rest.subspan(1);
  const DescriptionTerms next = cut_clause(rest);
  if (next.size() > 1 && first.size() > 1) return ItemKind::accelerator;
  if (next.size() > 1 && has_meaning(first, WordMeaning::model)) return ItemKind::accelerator;
  if (has_meaning(next, WordMeaning::part)) return ItemKind::other_part;
  return has_meaning(next, WordMeaning::server) ? ItemKind::server : ItemKind::accelerator;
}

ItemKind kind_of_terms(DescriptionTerms terms) {
  while (true) {
    const DescriptionTerms clause = cut_clause(terms);
    const ItemKind kind = kind_of_clause(clause);
    if (kind == ItemKind::accelerator) return kind_after_accelerator(clause, terms);
    if (kind != ItemKind::unknown || terms.empty()) return kind;
    // An unknown thing "with" GPUs is a server, and one "for" GPUs is an accessory.
    const bool mentions_accelerator = std::ranges::any_of(terms, is_accelerator_term);
    if (terms.front().meaning == WordMeaning::contents)
      return mentions_accelerator ? ItemKind::server : ItemKind::unknown;
    if (terms.front().meaning == WordMeaning::purpose)
      return mentions_accelerator ? ItemKind::other_part : ItemKind::unknown;
    terms = terms.subspan(1);
  }
}

std::string first_model(DescriptionTerms terms) {
  const auto model = std::ranges::find(terms, WordMeaning::model, &DescriptionTerm::meaning);
  return model == terms.end() ? "" : model->text;
}

/// Adds up clauses about different models, as in "4x A100 + 2x T4".
std::uint32_t total_count(DescriptionTerms terms) {
  std::set<std::string> models;
  std::uint32_t sum = 0;
  for (DescriptionTerms rest = terms; !rest.empty(); rest = rest.subspan(rest.empty() ? 0 : 1)) {
    const DescriptionTerms clause = cut_clause(rest);
    const std::string model = first_model(clause);
    const std::uint32_t count = model.empty() ? 0 : stated_count(clause);
    if (count > 0 && models.insert(model).second) sum += count;
  }
  return models.size() > 1 ? sum : stated_count(terms);
}

/// These servers are sold only with eight GPUs, unlike the DGX Station and the DGX GB200.
bool is_dgx_of_eight(DescriptionTerms terms) {
  const auto name = std::ranges::find(terms, "DGX", &DescriptionTerm::text);
  return is_one_of_words(term_text(terms, static_cast<std::size_t>(name - terms.begin()) + 1),
                         {"A100", "A800", "H100", "H800", "H200", "B200", "B300"});
}

/// True if every part that the text names is a board for accelerators.
bool is_gpu_baseboard(DescriptionTerms terms) {
  const bool is_platform = has_meaning(terms, WordMeaning::platform);
  bool out = false;
  for (const auto& [meaning, text] : terms) {
    if (meaning == WordMeaning::contents) break;
    const bool is_part = meaning == WordMeaning::part || meaning == WordMeaning::feature;
    const bool is_board =
        is_part ? is_one_of_words(text, {"BASEBOARD", "BASE", "UBB", "GPU", "底", "基", "ベ"})
                : is_platform && text == "BOARD";
    if (is_part && !is_board) return false;
    out = out || is_board;
  }
  return out;
}

}  // namespace

ItemClass classify_item(std::string_view description) {
  const std::vector<DescriptionTerm> terms = description_terms(description);
  ItemClass out{kind_of_terms(terms), first_model(terms), total_count(terms)};
  // Only a server has both CPUs and several accelerators.
  if (out.count > 1 && has_meaning(terms, WordMeaning::processor)) out.kind = ItemKind::server;
  if (out.kind == ItemKind::server && out.count == 0 && is_dgx_of_eight(terms)) out.count = 8;
  if (out.kind == ItemKind::other_part && !out.type.empty() && is_gpu_baseboard(terms))
    return {.kind = out.kind, .count = out.count, .board_type = std::move(out.type)};
  if (out.kind == ItemKind::other_part || out.kind == ItemKind::unknown) return {out.kind};
  out.is_platform = out.kind == ItemKind::accelerator && has_meaning(terms, WordMeaning::platform);
  return out;
}

ItemClass ItemClassifier::classify(std::string_view description) {
  constexpr std::size_t known_max = 4096;
  description = utf8_prefix(description, description_bytes_max);
  if (const auto found = known_.find(description); found != known_.end()) return found->second;
  if (known_.size() == known_max) known_.clear();
  return known_.emplace(description, classify_item(description)).first->second;
}

}  // namespace daymark::census
