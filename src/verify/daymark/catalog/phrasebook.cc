#include "daymark/catalog/phrasebook.h"

#include <vector>

#include <fmt/args.h>

namespace daymark::catalog {

namespace {

/// The parts of `text` that take the place of each "{}". It is empty if `pattern` does not match.
std::vector<std::string_view> parts_matching(std::string_view pattern, std::string_view text) {
  constexpr std::size_t none = std::string_view::npos;
  std::size_t gap = pattern.find("{}");
  if (gap == none || !text.starts_with(pattern.substr(0, gap))) return {};
  text.remove_prefix(gap);
  std::vector<std::string_view> out;
  while (gap != none) {
    pattern.remove_prefix(gap + 2);
    gap = pattern.find("{}");
    const std::string_view fixed = pattern.substr(0, gap);
    const std::size_t at = gap == none ? text.rfind(fixed) : text.find(fixed);
    if (at == none) return {};
    out.push_back(text.substr(0, at));
    text.remove_prefix(at + fixed.size());
  }
  if (!text.empty()) out.clear();
  return out;
}

}  // namespace

// NOLINTNEXTLINE(misc-no-recursion): limited by `depth`
std::string Phrasebook::translate(std::string_view text, int depth) const {
  if (is_english() || depth == 0 || find(text) != text) return std::string(find(text));
  for (const Phrase& phrase : phrases_) {
    const std::vector<std::string_view> parts = parts_matching(phrase.in(Language::english), text);
    if (parts.empty()) continue;
    fmt::dynamic_format_arg_store<fmt::format_context> values;
    for (const std::string_view part : parts)
      values.push_back(translate(part, depth - 1));
    return fmt::vformat(phrase.in(language_), values);
  }
  return std::string(text);
}

}  // namespace daymark::catalog
