#include <algorithm>
#include <map>

#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/table/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census::internal {

namespace {

struct LabelWord {
  std::uint64_t term = term::unknown;
  std::size_t rank = 0;  ///< It is lower for the more reliable words of a term.
};

using LabelDictionary = std::map<std::string_view, LabelWord>;

LabelDictionary load_label_dictionary() {
  LabelDictionary out;
  const auto add = [&](std::string_view words, std::uint64_t kind) {
    for (std::size_t rank = 0; const std::string_view word : split_tokens(words, "|"))
      out.try_emplace(word, kind, rank++);
  };
  add(total_words, term::total);
  std::uint64_t kind = term::filler;
  for (const std::string_view line : split_tokens(label_words_text(), "\n"))
    add(line.substr(line.find(' ') + 1), std::exchange(kind, 2 * kind));
  return out;
}

bool is_label_letter(char c) {
  return ascii_lower(c) != ascii_upper(c);
}

/// Returns the longest entry at `at` that ends where a word does, and its size. A word also ends
/// before the capital letter in "SerialNo", and before a second entry, as in "hostname".
std::pair<LabelWord, std::size_t> label_word_at(std::string_view label, std::string_view lower,
                                                std::size_t at) {
  constexpr std::size_t entry_size_max = 24;
  static const LabelDictionary dictionary = load_label_dictionary();
  std::size_t word_end = at;
  while (word_end < label.size() && is_label_letter(label[word_end]) &&
         (word_end == at || label[word_end] >= 'a' || label[word_end - 1] < 'a'))
    ++word_end;
  for (std::size_t end = std::min(at + entry_size_max, label.size()); end > at; --end) {
    const auto found = dictionary.find(lower.substr(at, end - at));
    if (found == dictionary.end()) continue;
    const bool is_inside = end != word_end && end < label.size() && is_label_letter(label[end]) &&
                           is_label_letter(label[end - 1]);
    const bool is_compound = end >= at + 2 && end + 2 <= word_end &&
                             dictionary.contains(lower.substr(end, word_end - end));
    if (!is_inside || is_compound) return {found->second, end - at};
  }
  if (word_end > at || (label[at] & 0x80) != 0) return {{}, std::max(word_end - at, 1UZ)};
  const bool is_digit = label[at] >= '0' && label[at] <= '9';
  return {{is_digit ? term::digits : 0UL}, 1};
}

/// Longer texts than a few words are sentences, for which the result is empty.
std::vector<LabelWord> words_of_label(std::string_view text) {
  constexpr std::size_t size_max = 120;
  constexpr std::size_t words_max = 8;
  const std::string label = text.size() <= size_max ? fold_width(text) : "";
  const std::string lower = ascii_lower(label);
  std::vector<LabelWord> out;
  for (std::size_t at = 0; at < label.size();) {
    const auto [word, size] = label_word_at(label, lower, at);
    const bool continues = size == 1 && !out.empty() && out.back().term == word.term;
    if (word.term != 0 && !continues) out.push_back(word);
    at += size;
  }
  if (out.size() > words_max) out.clear();
  return out;
}

struct RoleRule {
  ColumnRole role;
  std::uint64_t needs;     ///< One of these words.
  std::uint64_t also = 0;  ///< One of these too, if there are any.
  std::uint64_t only = 0;  ///< If there are any, no other words than these and the above.
  std::uint64_t never = 0;
};

/// The first rule that fits decides.
const RoleRule* role_rule_for(const Label& label) {
  using term::successor, term::serial, term::ordinal, term::number, term::gpu, term::card,
      term::uuid, term::service_tag, term::count, term::digits, term::position, term::any_gpu,
      term::per, term::server, term::servers, term::gpus, term::cards, term::name, term::partition,
      term::on_hand, term::total, term::other, term::measure, term::rack, term::date, term::status,
      term::timestamp, term::vendor, term::hall, term::site, term::remark, term::description,
      term::category, term::model, term::negation;
  using Role = ColumnRole;
  constexpr std::uint64_t amount = count | number | total;
  constexpr std::uint64_t things = any_gpu | server | servers | name | number | position | digits;
  constexpr std::uint64_t no_attribute = model | category | count | other;
  static constexpr auto rules = std::to_array<RoleRule>({
      {Role::successor, successor, 0, serial | ordinal | number | gpu | card},
      {Role::uuid, uuid},
      {Role::serial, serial | service_tag, 0, 0, count},
      {Role::possible_serial, ordinal},
      {Role::possible_serial, digits, gpu | card, number | position},
      {Role::per_node, any_gpu | count | number, per, any_gpu | amount | server | servers},
      {Role::per_node, gpus | cards, server, any_gpu | amount},
      {Role::servers, servers, 0, server | gpu | amount | name | partition | on_hand},
      {Role::servers, count | number | total, server, gpu | card},
      {Role::gpu_total, total, any_gpu, amount | on_hand},
      {Role::gpu_count, gpus | cards, 0, any_gpu | amount | on_hand},
      {Role::gpu_count, count, any_gpu, amount | on_hand},
      {Role::bare_gpu, gpu | card, 0, number},
      {Role::quantity, count | on_hand, 0, 0,
       any_gpu | other | measure | rack | server | servers | date | status},
      {Role::quantity, total, 0, number},
      {Role::timestamp, timestamp, 0, 0, no_attribute},
      {Role::date, date, 0, 0, no_attribute},
      {Role::status, status, 0, things | on_hand},
      {Role::vendor, vendor, 0, things},
      {Role::hall, hall, 0, 0, no_attribute},
      {Role::rack, rack, 0, things | site | measure},
      {Role::site, site, 0, 0, no_attribute},
      {Role::remark, remark},
      {Role::description, description},
      {Role::category, category, 0, things | model | other},
      {Role::model, model},
      {Role::host, server, 0, name | gpu},
      {Role::model, name, gpu | card, name},
      {Role::name, name, 0, name},
  });
  const auto* const found = std::ranges::find_if(rules, [&](const RoleRule& rule) {
    return label.has(rule.needs) && (rule.also == 0 || label.has(rule.also)) &&
           (rule.only == 0 || label.has_only(rule.only | rule.needs | rule.also)) &&
           !label.has(rule.never | negation);
  });
  return found == rules.end() ? nullptr : found;
}

ColumnSubject subject_of_word(std::uint64_t word) {
  if ((word & (term::gpu | term::gpus)) != 0) return ColumnSubject::gpu;
  if ((word & term::any_gpu) != 0) return ColumnSubject::card;
  if ((word & (term::server | term::servers | term::service_tag)) != 0)
    return ColumnSubject::server;
  return (word & (term::other | term::rack)) != 0 ? ColumnSubject::other : ColumnSubject::none;
}

/// The last equipment before the word that gives the role is the subject, or else the first after.
void set_subject_and_rank(const std::vector<LabelWord>& words, std::uint64_t key, Label& out) {
  bool is_behind = false;
  for (const LabelWord& word : words) {
    if ((word.term & key) != 0 && !std::exchange(is_behind, true)) out.rank = word.rank;
    const ColumnSubject subject = subject_of_word(word.term);
    const bool is_kept = subject == ColumnSubject::none ||
                         (is_behind && out.subject != ColumnSubject::none) ||
                         (subject == ColumnSubject::card &&
                          (out.is_about_gpus() || out.subject == ColumnSubject::other));
    if (!is_kept) out.subject = subject;
  }
  if (out.has(term::unknown | term::measure | term::document | term::partition | term::team |
              term::event))
    out.rank += Label::impure;
}

}  // namespace

Label label_of(std::string_view text) {
  const std::vector<LabelWord> words = words_of_label(text);
  Label out;
  for (const LabelWord& word : words)
    out.terms |= word.term;
  const RoleRule* const rule = role_rule_for(out);
  // A name such as "GPUs per node (memory)" or "GPUs per node / memory" ends with a remark.
  const std::size_t remark = std::min(text.find(" ("), text.rfind(" / "));
  if (rule == nullptr && remark != std::string_view::npos) {
    const Label start = label_of(text.substr(0, remark));
    if (start.role == ColumnRole::per_node || start.role == ColumnRole::host ||
        start.has(term::servers))
      return start;
  }
  // "Per node" describes a node, and does not name it.
  if (rule == nullptr || (rule->role == ColumnRole::host && words[0].term == term::per)) return out;
  out.role = rule->role;
  set_subject_and_rank(words, rule->needs, out);
  // "Node GPU count" counts GPUs, but "GPU node count" does not.
  if (out.role == ColumnRole::servers && !out.has(term::servers) && out.has(term::count) &&
      out.is_about_gpus())
    out.role = ColumnRole::per_node;
  if (out.role == ColumnRole::category && out.is_about_gpus()) out.role = ColumnRole::model;
  if (out.role == ColumnRole::quantity && !classify_item(text).type.empty())
    out = {out.terms | term::gpus, ColumnRole::gpu_count, ColumnSubject::gpu};
  return out;
}

std::string spelling_key(std::string_view name) {
  return normal_words(fold_width(name));
}

bool is_serial_label(std::string_view text) {
  return label_of(text).has_only(term::serial | term::number | term::gpu | term::card |
                                 term::digits | term::position);
}

}  // namespace daymark::census::internal
