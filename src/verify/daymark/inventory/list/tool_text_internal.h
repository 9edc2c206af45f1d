// Splits the saved output of a command into lines and words.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/input/input_summary.h"

namespace daymark::census::internal {

/// The number of lines at the start of a file in which a header is looked for.
inline constexpr std::size_t head_lines_max = 100;

/// Iterates over the lines that are not blank. Lines end in LF, CR LF or CR.
class ToolLines {
 public:
  /// `text` must outlive the object.
  explicit ToolLines(std::string_view text);

  /// Moves to the next line. Returns false at the end.
  bool next();

  /// Returns the line with its indent and padding. It has passed fold_width().
  /// The result is valid until the next call of next().
  [[nodiscard]] std::string_view text() const { return line_; }

  /// Returns the line as a part of the original text.
  [[nodiscard]] std::string_view original() const { return original_; }

  [[nodiscard]] std::uint64_t number() const { return number_; }

 private:
  std::string_view rest_;
  std::string_view original_;
  std::string line_;
  std::uint64_t number_ = 0;
  char line_end_;
};

/// True for what surrounds pasted output: a shell prompt, a comment, a Markdown fence or a rule.
[[nodiscard]] bool is_wrapper_line(std::string_view line);

/// True for an error or warning that Slurm, kubectl, nvidia-smi, ssh or a shell printed.
[[nodiscard]] bool is_tool_message(std::string_view line);

/// Counts and skips a line that is not part of a tool's data. It is a title if it is a wrapper
/// line, damaged if it is a tool's message, and has the reason `otherwise` in all other cases.
void skip_stray_line(const ToolLines& line, SkipReason otherwise, InputSummary& summary);

/// Splits at each `separator` outside brackets, parentheses and double quotes. Empty parts are
/// kept.
[[nodiscard]] std::vector<std::string_view> split_outside_brackets(std::string_view text,
                                                                   char separator);

/// Returns the parts between any of `separators` that are not empty.
[[nodiscard]] std::vector<std::string_view> split_tokens(std::string_view text,
                                                         std::string_view separators = " \t");

/// True if `word` is one of the `words`, which are separated by spaces.
[[nodiscard]] bool is_listed_word(std::string_view word, std::string_view words);

/// True if `text` contains one of `parts`, which are separated by spaces.
[[nodiscard]] bool contains_listed_part(std::string_view text, std::string_view parts);

/// Parses a text that consists of decimal digits.
[[nodiscard]] std::optional<std::uint32_t> parse_digits(std::string_view text);

}  // namespace daymark::census::internal
