#include "daymark/base/input/cell_words.h"

#include <string>

#include "daymark/base/text.h"

namespace daymark {

namespace {

bool is_between_bars(std::string_view word, std::string_view words) {
  if (word.empty() || word.contains('|')) return false;
  for (std::size_t at = 0; (at = words.find(word, at)) != std::string_view::npos; ++at) {
    const std::size_t end = at + word.size();
    if ((at == 0 || words[at - 1] == '|') && (end == words.size() || words[end] == '|'))
      return true;
  }
  return false;
}

}  // namespace

bool is_missing_value(std::string_view cell) {
  constexpr std::string_view words =
      "n/a|na|n.a.|none|null|(null)|nil|nan|inf|+inf|-inf|unknown|undefined|invalid|tbd|err!|"
      "no data|not available|not found|not specified|not supported|to be filled by o.e.m.|—|–|——|"
      "#n/a|#ref!|#value!|#name?|#null!|#num!|#div/0!|无|無|待定|暂无|暫無|なし|不明|없음";
  constexpr std::size_t word_size_max = 22;
  if (cell.find_first_not_of("-/?. ") == std::string_view::npos) return true;
  if (cell.front() >= '0' && cell.front() <= '9') return false;
  // nvidia-smi puts any reason in brackets, and rocm-smi puts it after "N/A".
  const bool is_reason = cell.starts_with('[') && cell.ends_with(']') &&
                         cell.find_first_of("0123456789") == std::string_view::npos;
  return is_reason || cell.starts_with("N/A ") ||
         (cell.size() <= word_size_max && is_between_bars(ascii_lower(cell), words));
}

bool is_total_label(std::string_view cell) {
  constexpr std::string_view grand = "grand ";
  cell = trim(cell, " :*\"");
  if (cell.ends_with("：")) cell.remove_suffix(std::string_view("：").size());
  if (starts_with_ignore_case(cell, grand)) cell.remove_prefix(grand.size());
  const std::string word = ascii_lower(cell);
  return is_between_bars(word, total_words) || is_between_bars(word, "average|mean|平均|平均值");
}

}  // namespace daymark
