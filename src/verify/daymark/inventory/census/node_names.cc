#include <algorithm>
#include <charconv>
#include <optional>

#include <fmt/format.h>

#include "daymark/inventory/census/errors.h"
#include "daymark/inventory/census/node_names_internal.h"

namespace daymark::census::internal {

namespace {

/// Consumes the text up to the next comma outside brackets.
std::string_view take_name(std::string_view& rest) {
  std::size_t at = 0;
  int depth = 0;
  for (; at < rest.size() && (rest[at] != ',' || depth > 0); ++at)
    depth += rest[at] == '[' ? 1 : rest[at] == ']' ? -1 : 0;
  const std::string_view out = rest.substr(0, at);
  rest.remove_prefix(std::min(at + 1, rest.size()));
  return out;
}

std::optional<std::uint64_t> whole_number(std::string_view text) {
  std::uint64_t out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool is_whole = !text.empty() && error == std::errc{} && end == text.data() + text.size();
  return is_whole ? std::optional(out) : std::nullopt;
}

/// Expands "01-04" or "07" to numbers of equal width.
Result<std::vector<std::string>> numbers_of(std::string_view range) {
  const std::size_t dash = range.find('-');
  const std::string_view first = range.substr(0, dash);
  const std::string_view last = dash == std::string_view::npos ? first : range.substr(dash + 1);
  const auto from = whole_number(first);
  const auto to = whole_number(last);
  if (!from || !to || *to < *from || *to - *from >= node_names_max) return fail(errc::census_gres);
  std::vector<std::string> out;
  for (std::uint64_t number = *from; number <= *to; ++number)
    out.push_back(fmt::format("{:0{}}", number, first.size()));
  return out;
}

/// Appends each number in the bracket to each name.
Result<std::vector<std::string>> with_numbers(const std::vector<std::string>& names,
                                              std::string_view bracket) {
  std::vector<std::string> numbers;
  while (!bracket.empty()) {
    DAYMARK_TRY(const std::vector<std::string> some, numbers_of(take_name(bracket)));
    numbers.insert(numbers.end(), some.begin(), some.end());
  }
  if (numbers.size() * names.size() > node_names_max) return fail(errc::census_gres);
  std::vector<std::string> out;
  for (const std::string& name : names) {
    for (const std::string& number : numbers)
      out.push_back(name + number);
  }
  return out;
}

Result<std::vector<std::string>> expand(std::string_view name) {
  std::vector<std::string> out{""};
  while (!name.empty()) {
    const std::size_t open = std::min(name.find('['), name.size());
    for (std::string& one : out)
      one += name.substr(0, open);
    if (open == name.size()) return out;
    const std::size_t close = name.find(']', open);
    if (close == std::string_view::npos) return fail(errc::census_gres);
    DAYMARK_TRY(out, with_numbers(out, name.substr(open + 1, close - open - 1)));
    name.remove_prefix(close + 1);
  }
  return out;
}

}  // namespace

Result<std::vector<std::string>> node_names(std::string_view text) {
  std::vector<std::string> out;
  while (!text.empty()) {
    DAYMARK_TRY(const std::vector<std::string> some, expand(take_name(text)));
    out.insert(out.end(), some.begin(), some.end());
    if (out.size() > node_names_max) return fail(errc::census_gres);
  }
  return out;
}

}  // namespace daymark::census::internal
