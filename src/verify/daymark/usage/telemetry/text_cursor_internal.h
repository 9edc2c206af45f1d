// Reads a stream in blocks, by characters or by lines, and counts the lines.
#pragma once

#include <cstddef>
#include <cstdint>
#include <istream>
#include <string>

namespace daymark::usage::internal {

/// A line ends with LF, CR LF or CR. The stream must outlive the cursor.
class TextCursor {
 public:
  explicit TextCursor(std::istream& input) : input_(input), block_(block_size, '\0') {}

  /// Also true after a read error, which leaves the stream bad.
  [[nodiscard]] bool at_end() { return next_ == end_ && !fill(); }

  /// peek() and advance() require !at_end().
  [[nodiscard]] char peek() const { return *next_; }

  void advance() {
    const char c = *next_++;
    if (c == '\r' || (c == '\n' && previous_ != '\r')) ++line_;
    previous_ = c;
  }

  /// The line of the next character, counted from 1.
  [[nodiscard]] std::uint64_t line() const { return line_; }

  void skip_whitespace() {
    while (!at_end() && (is_line_end(peek()) || peek() == ' ' || peek() == '\t'))
      advance();
  }

  /// Moves to the end of the line, and stores at most `size_max` of its bytes.
  void read_line(std::string& out, std::size_t size_max) {
    out.clear();
    while (!at_end() && !is_line_end(peek())) {
      const char* const begin = next_;
      while (next_ != end_ && *next_ != '\n' && *next_ != '\r')
        ++next_;
      out.append(begin, next_);
      if (out.size() > size_max) out.resize(size_max);
      previous_ = '\0';
    }
  }

 private:
  static constexpr std::size_t block_size = 16'384;

  [[nodiscard]] static bool is_line_end(char c) { return c == '\n' || c == '\r'; }

  [[nodiscard]] bool fill() {
    input_.read(block_.data(), static_cast<std::streamsize>(block_.size()));
    next_ = block_.data();
    end_ = next_ + input_.gcount();
    return next_ != end_;
  }

  std::istream& input_;
  std::string block_;
  const char* next_ = nullptr;
  const char* end_ = nullptr;
  char previous_ = '\0';
  std::uint64_t line_ = 1;
};

}  // namespace daymark::usage::internal
