// Slurm's notation for a set of hosts, such as "gpu-[01-04,07],old1" or "rack[1-2]n[1-8]".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace daymark {

/// Only names() expands the ranges. Everything else takes time in proportion to the text.
class HostList {
 public:
  static constexpr std::uint64_t size_max = 100'000;

  /// Returns nothing for an unmatched bracket, a descending range or more than size_max hosts.
  [[nodiscard]] static std::optional<HostList> parse(std::string_view text);

  /// A host that is written twice counts twice.
  [[nodiscard]] std::uint64_t size() const { return size_; }

  /// The hosts in the order of the text, with their leading zeros.
  [[nodiscard]] std::vector<std::string> names() const;

  /// Ignores letter case. A name without a domain matches the same name with any domain, but two
  /// different domains never match.
  [[nodiscard]] bool contains(std::string_view host) const;

 private:
  struct Range {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    std::size_t width = 0;
  };

  /// A fixed text, followed by one number from the ranges if there are any.
  struct Part {
    std::string text;
    std::vector<Range> ranges;
  };

  using Pattern = std::vector<Part>;

  [[nodiscard]] static std::optional<Range> parse_range(std::string_view text);
  [[nodiscard]] static std::optional<Pattern> parse_pattern(std::string_view text);
  [[nodiscard]] static std::vector<std::string> append_part(const std::vector<std::string>& names,
                                                            const Part& part);
  [[nodiscard]] static bool has_number(const Part& part, std::string_view digits);
  [[nodiscard]] static bool matches(const Pattern& pattern, std::string_view host);

  std::vector<Pattern> patterns_;
  std::uint64_t size_ = 0;
};

/// True for the line of dashes that `clush -b` and `dshbak` print above and below host names.
[[nodiscard]] bool is_heading_rule(std::string_view line);

/// Reads the line between two such rules, as in "node[1-2] (2)". It is empty for any other text.
[[nodiscard]] std::vector<std::string> hosts_in_heading(std::string_view line);

}  // namespace daymark
