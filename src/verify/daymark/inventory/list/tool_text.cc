#include <algorithm>
#include <array>
#include <charconv>

#include "daymark/base/input/fold_width.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {

namespace {

/// Recognises "user@host:~$ sinfo", "[root@host ~]# sinfo", "host$ sinfo" and "PS C:\> kubectl".
bool is_shell_prompt(std::string_view line) {
  if (line.starts_with("PS ") && line.contains('>')) return true;
  if (line.starts_with('(') && line.contains(") ")) line.remove_prefix(line.find(") ") + 2);
  std::size_t end = std::min(line.find(' '), line.size());
  if (line.starts_with('[') && line.substr(0, end).contains('@')) {
    end = line.find(']');
    if (end == std::string_view::npos) return false;
    end = std::min(end + 2, line.size());
  }
  const std::string_view prompt = line.substr(0, end);
  if (prompt.empty() || prompt.contains('"') || prompt.contains('<') || prompt.contains(','))
    return false;
  const bool is_zsh = prompt.contains('@') && (line.contains(" % ") || line.ends_with(" %"));
  return is_zsh || std::string_view("$#%>").contains(prompt.back()) || prompt == "❯";
}

}  // namespace

ToolLines::ToolLines(std::string_view text)
    : rest_(text),
      line_end_(trim_right(text).contains('\n') || !text.contains('\r') ? '\n' : '\r') {}

bool ToolLines::next() {
  while (!rest_.empty()) {
    ++number_;
    const std::size_t end = std::min(rest_.find(line_end_), rest_.size());
    original_ = trim_right(rest_.substr(0, end), "\r\n");
    rest_.remove_prefix(std::min(end + 1, rest_.size()));
    line_ = fold_width(original_);
    if (!trim(line_).empty()) return true;
  }
  return false;
}

bool is_wrapper_line(std::string_view line) {
  line = trim(line);
  return line.starts_with('#') || line.starts_with("```") || line.starts_with("~~~") ||
         line.starts_with("sep=") || trim(line, "-=+|:,; \t").empty() || is_shell_prompt(line);
}

bool is_tool_message(std::string_view line) {
  constexpr auto beginnings = std::to_array<std::string_view>({"sinfo: error",
                                                               "sinfo: fatal",
                                                               "scontrol: error",
                                                               "slurm_load_",
                                                               "error:",
                                                               "error from ",
                                                               "warning:",
                                                               "unable to ",
                                                               "failed to ",
                                                               "nvidia-smi has failed",
                                                               "no devices were found",
                                                               "ssh:",
                                                               "pdsh@",
                                                               "clush:",
                                                               "bash:",
                                                               "-bash:",
                                                               "sh:",
                                                               "zsh:",
                                                               "sudo:",
                                                               "command not found",
                                                               "command 'nvidia-smi' not found",
                                                               "permission denied",
                                                               "host key verification failed",
                                                               "connection closed by",
                                                               "connection reset by",
                                                               "connection timed out",
                                                               "kex_exchange_"});
  line = trim(line);
  const bool is_klog_error = line.starts_with('E') && line.contains(".go:");
  return is_klog_error || std::ranges::any_of(beginnings, [&](std::string_view beginning) {
           return starts_with_ignore_case(line, beginning);
         });
}

void skip_stray_line(const ToolLines& line, SkipReason otherwise, InputSummary& summary) {
  if (is_tool_message(line.text())) otherwise = SkipReason::damaged;
  if (is_wrapper_line(line.text())) otherwise = SkipReason::title;
  ++summary.rows_read;
  summary.skip(otherwise, {line.number()}, line.text());
}

std::vector<std::string_view> split_outside_brackets(std::string_view text, char separator) {
  std::vector<std::string_view> out;
  std::size_t from = 0;
  std::size_t at = 0;
  int depth = 0;
  bool is_quoted = false;
  for (const char c : text) {
    if (c == '"') is_quoted = !is_quoted;
    if (c == '(' || c == '[') ++depth;
    if ((c == ')' || c == ']') && depth > 0) --depth;
    if (c == separator && depth == 0 && !is_quoted) {
      out.push_back(text.substr(from, at - from));
      from = at + 1;
    }
    ++at;
  }
  out.push_back(text.substr(from));
  return out;
}

std::vector<std::string_view> split_tokens(std::string_view text, std::string_view separators) {
  std::vector<std::string_view> out;
  for (std::size_t from = 0;
       (from = text.find_first_not_of(separators, from)) != std::string_view::npos;) {
    const std::size_t end = std::min(text.find_first_of(separators, from), text.size());
    out.push_back(text.substr(from, end - from));
    from = end;
  }
  return out;
}

bool is_listed_word(std::string_view word, std::string_view words) {
  if (word.empty() || word.contains(' ')) return false;
  for (std::size_t at = 0; (at = words.find(word, at)) != std::string_view::npos; ++at) {
    const std::size_t end = at + word.size();
    if ((at == 0 || words[at - 1] == ' ') && (end == words.size() || words[end] == ' '))
      return true;
  }
  return false;
}

bool contains_listed_part(std::string_view text, std::string_view parts) {
  return std::ranges::any_of(split_tokens(parts, " "),
                             [&](std::string_view part) { return text.contains(part); });
}

std::optional<std::uint32_t> parse_digits(std::string_view text) {
  std::uint32_t out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool is_whole = error == std::errc{} && end == text.data() + text.size();
  return is_whole ? std::optional(out) : std::nullopt;
}

}  // namespace daymark::census::internal
