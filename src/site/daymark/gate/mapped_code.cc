#include "daymark/gate/mapped_code.h"

#include <charconv>
#include <optional>

#include <fmt/format.h>

namespace daymark::gate {

namespace {

/// Removes and returns the first word, and skips the spaces after it.
std::string_view take_word(std::string_view& line) {
  const std::string_view word = line.substr(0, line.find(' '));
  line.remove_prefix(word.size());
  line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
  return word;
}

std::optional<std::uint64_t> number_in(std::string_view text, int base) {
  std::uint64_t out = 0;
  const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), out, base);
  if (problem != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return out;
}

/// The kernel writes a newline in a path as \012.
std::string unescaped(std::string_view path) {
  constexpr std::string_view line_end = "\\012";
  std::string out(path);
  for (std::size_t at = out.find(line_end); at != std::string::npos; at = out.find(line_end, at))
    out.replace(at, line_end.size(), "\n");
  return out;
}

bool is_of_kernel(std::string_view path) {
  return path == "[vdso]" || path == "[vsyscall]";
}

/// "55d0c000-55d0d000 r-xp 00001000 fd:01 1234   /usr/bin/cat (deleted)"
std::optional<MappedCode> parse_mapping(std::string_view line) {
  constexpr std::string_view deleted = " (deleted)";
  const std::string_view range = take_word(line);
  const std::string_view rights = take_word(line);
  take_word(line);  // The file offset.
  MappedCode out;
  out.device = take_word(line);
  const auto inode = number_in(take_word(line), 10);
  const std::size_t dash = range.find('-');
  if (dash == std::string_view::npos || rights.size() != 4 || rights[2] != 'x' || !inode)
    return std::nullopt;
  const auto begin = number_in(range.substr(0, dash), 16);
  const auto end = number_in(range.substr(dash + 1), 16);
  if (!begin || !end || *begin >= *end || is_of_kernel(line)) return std::nullopt;
  out.begin = *begin;
  out.end = *end;
  out.inode = *inode;
  out.is_deleted = *inode != 0 && line.ends_with(deleted);
  if (out.is_deleted) line.remove_suffix(deleted.size());
  out.path = unescaped(line);
  return out;
}

}  // namespace

std::string MappedCode::range() const {
  return fmt::format("{:x}-{:x}", begin, end);
}

std::vector<MappedCode> parse_mapped_code(std::string_view maps) {
  std::vector<MappedCode> out;
  while (!maps.empty()) {
    const std::string_view line = maps.substr(0, maps.find('\n'));
    maps.remove_prefix(std::min(line.size() + 1, maps.size()));
    if (auto one = parse_mapping(line)) out.push_back(*std::move(one));
  }
  return out;
}

}  // namespace daymark::gate
