#include "daymark/base/input/host_list.h"

#include <algorithm>
#include <charconv>

#include <fmt/format.h>

#include "daymark/base/text.h"

namespace daymark {

namespace {

/// Consumes the text up to the next comma outside brackets.
std::string_view take_host_item(std::string_view& rest) {
  std::size_t at = 0;
  for (bool is_inside = false; at < rest.size() && (rest[at] != ',' || is_inside); ++at)
    is_inside = rest[at] == '[' || (is_inside && rest[at] != ']');
  const std::string_view out = rest.substr(0, at);
  rest.remove_prefix(std::min(at + 1, rest.size()));
  return trim(out);
}

std::optional<std::uint32_t> host_number(std::string_view text) {
  std::uint32_t out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool is_whole = error == std::errc{} && end == text.data() + text.size();
  return is_whole ? std::optional(out) : std::nullopt;
}

}  // namespace

std::optional<HostList::Range> HostList::parse_range(std::string_view text) {
  const std::size_t dash = text.find('-');
  const std::string_view first = text.substr(0, dash);
  const auto from = host_number(first);
  const auto to = dash == std::string_view::npos ? from : host_number(text.substr(dash + 1));
  if (!from || !to || *to < *from) return std::nullopt;
  return Range{*from, *to, first.size()};
}

std::optional<HostList::Pattern> HostList::parse_pattern(std::string_view text) {
  Pattern out;
  while (!text.empty()) {
    const std::size_t open = std::min(text.find('['), text.size());
    Part& part = out.emplace_back(std::string(text.substr(0, open)));
    if (part.text.contains(']')) return std::nullopt;
    if (open == text.size()) break;
    const std::size_t close = text.find(']', open);
    if (close == std::string_view::npos || close == open + 1) return std::nullopt;
    for (std::string_view rest = text.substr(open + 1, close - open - 1); !rest.empty();) {
      const std::optional<Range> range = parse_range(take_host_item(rest));
      if (!range) return std::nullopt;
      part.ranges.push_back(*range);
    }
    text.remove_prefix(close + 1);
  }
  return out;
}

std::optional<HostList> HostList::parse(std::string_view text) {
  HostList out;
  while (!text.empty()) {
    std::optional<Pattern> pattern = parse_pattern(take_host_item(text));
    if (!pattern) return std::nullopt;
    if (pattern->empty()) continue;
    std::uint64_t hosts = 1;
    for (const Part& part : *pattern) {
      std::uint64_t numbers = part.ranges.empty() ? 1 : 0;
      for (const Range& range : part.ranges)
        numbers += range.last - range.first + 1;
      hosts = std::min(hosts * std::min(numbers, size_max + 1), size_max + 1);
    }
    out.size_ += hosts;
    if (out.size_ > size_max) return std::nullopt;
    out.patterns_.push_back(*std::move(pattern));
  }
  return out;
}

std::vector<std::string> HostList::append_part(const std::vector<std::string>& names,
                                               const Part& part) {
  std::vector<std::string> out;
  for (const std::string& name : names) {
    if (part.ranges.empty()) out.push_back(name + part.text);
    for (const Range& range : part.ranges) {
      for (std::uint64_t number = range.first; number <= range.last; ++number)
        out.push_back(fmt::format("{}{}{:0{}}", name, part.text, number, range.width));
    }
  }
  return out;
}

std::vector<std::string> HostList::names() const {
  std::vector<std::string> out;
  for (const Pattern& pattern : patterns_) {
    std::vector<std::string> names{""};
    for (const Part& part : pattern)
      names = append_part(names, part);
    std::ranges::move(names, std::back_inserter(out));
  }
  return out;
}

bool HostList::has_number(const Part& part, std::string_view digits) {
  const auto number = host_number(digits);
  return number && std::ranges::any_of(part.ranges, [&](const Range& range) {
           const bool is_padded_alike = digits.size() == range.width ||
                                        (digits.size() > range.width && digits.front() != '0');
           return *number >= range.first && *number <= range.last && is_padded_alike;
         });
}

bool HostList::matches(const Pattern& pattern, std::string_view host) {
  const bool host_has_domain = host.contains('.');
  bool pattern_has_domain = false;
  for (const Part& part : pattern) {
    const std::size_t dot = part.text.find('.');
    pattern_has_domain = pattern_has_domain || dot != std::string::npos;
    if (pattern_has_domain && !host_has_domain) {
      return equals_ignore_case(host, std::string_view(part.text).substr(0, dot));
    }
    if (!starts_with_ignore_case(host, part.text)) return false;
    host.remove_prefix(part.text.size());
    if (part.ranges.empty()) continue;
    // A number that is directly followed by more digits, as in "n[1-2][01-16]", has a fixed width.
    const Part* const next = &part == &pattern.back() ? nullptr : &part + 1;
    const bool is_fixed = next != nullptr && next->text.find_first_not_of("0123456789") != 0;
    const std::string_view digits =
        host.substr(0, is_fixed ? part.ranges.front().width : host.find_first_not_of("0123456789"));
    if (!has_number(part, digits)) return false;
    host.remove_prefix(digits.size());
  }
  return host.empty() || (host.starts_with('.') && !pattern_has_domain);
}

bool HostList::contains(std::string_view host) const {
  return std::ranges::any_of(patterns_, [&](const Pattern& one) { return matches(one, host); });
}

bool is_heading_rule(std::string_view line) {
  line = trim(line);
  return (line.size() == 15 || line.size() == 16) && trim(line, "-").empty();
}

std::vector<std::string> hosts_in_heading(std::string_view line) {
  constexpr std::uint64_t hosts_max = 4096;
  line = trim(line);
  if (line.ends_with(')')) line = line.substr(0, line.find(" ("));
  const bool is_word =
      is_printable_ascii(line) && line.find_first_of(" ;:|/") == std::string_view::npos;
  const std::optional<HostList> hosts = is_word ? HostList::parse(line) : std::nullopt;
  if (!hosts || hosts->size() > hosts_max || line.starts_with('-')) return {};
  return hosts->names();
}

}  // namespace daymark
