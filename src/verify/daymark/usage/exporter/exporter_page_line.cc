#include <algorithm>
#include <charconv>

#include "daymark/base/input/table_reader.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/exporter/exporter_page_line_internal.h"

namespace daymark::usage::internal {

namespace {

bool begins_name(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == ':';
}

/// What is left of a line. Each `take` removes what it returns.
class MetricCursor {
 public:
  explicit MetricCursor(std::string_view line) : rest_(line) {}

  [[nodiscard]] bool at_end() const { return rest_.empty(); }

  [[nodiscard]] std::string_view rest() const { return rest_; }

  void skip_space() { rest_.remove_prefix(std::min(rest_.find_first_not_of(" \t"), rest_.size())); }

  [[nodiscard]] bool take(char c) {
    skip_space();
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }

  /// Empty where there is none.
  [[nodiscard]] std::string_view take_name() {
    skip_space();
    const bool begins = !rest_.empty() && begins_name(rest_.front());
    const auto in_name = [](char c) { return begins_name(c) || (c >= '0' && c <= '9'); };
    const auto end = begins ? std::ranges::find_if_not(rest_, in_name) : rest_.begin();
    return take_first(static_cast<std::size_t>(end - rest_.begin()));
  }

  /// What stands between quotes; none where they do not open or close.
  [[nodiscard]] std::optional<std::string_view> take_quoted() {
    if (!take('"')) return std::nullopt;
    std::size_t end = 0;
    while (end < rest_.size() && rest_[end] != '"')
      end += rest_[end] == '\\' ? 2U : 1U;
    if (end >= rest_.size()) return std::nullopt;
    const std::string_view out = take_first(end);
    rest_.remove_prefix(1);
    return out;
  }

  /// A number with white space or the end behind it.
  [[nodiscard]] std::optional<double> take_number() {
    skip_space();
    return metric_number(take_first(std::min(rest_.find_first_of(" \t"), rest_.size())));
  }

 private:
  [[nodiscard]] std::string_view take_first(std::size_t count) {
    const std::string_view out = rest_.substr(0, count);
    rest_.remove_prefix(count);
    return out;
  }

  std::string_view rest_;
};

/// What stands between the braces; the opening one is taken.
bool take_labels(MetricCursor& cursor, std::vector<MetricLabel>& out) {
  while (!cursor.take('}')) {
    const std::string_view name = cursor.take_name();
    if (name.empty() || !cursor.take('=') || out.size() == metric_labels_max) return false;
    const std::optional<std::string_view> value = cursor.take_quoted();
    if (!value) return false;
    out.push_back({name, *value});
    if (cursor.take(',')) continue;
    return cursor.take('}');
  }
  return true;
}

}  // namespace

std::optional<double> metric_number(std::string_view text) {
  if (text.starts_with('+')) text.remove_prefix(1);
  double out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  const bool whole = !text.empty() && end == text.data() + text.size();
  return error == std::errc{} && whole ? std::optional(out) : std::nullopt;
}

std::string_view MetricLine::label(std::string_view wanted) const {
  const auto found = std::ranges::find(labels, wanted, &MetricLabel::name);
  return found == labels.end() ? std::string_view{} : found->value;
}

Result<bool> read_metric_line(std::string_view line, MetricLine& out) {
  MetricCursor cursor(trimmed(line));
  if (cursor.at_end() || cursor.take('#')) return false;
  out.name = cursor.take_name();
  out.labels.clear();
  if (out.name.empty()) return fail(errc::exporter_form);
  if (cursor.take('{') && !take_labels(cursor, out.labels)) return fail(errc::exporter_form);
  if (!read_metric_value(cursor.rest(), out)) return fail(errc::exporter_form);
  return true;
}

bool read_metric_value(std::string_view text, MetricLine& out) {
  MetricCursor cursor(text);
  out.time.reset();
  const std::optional<double> value = cursor.take_number();
  if (!value) return false;
  out.value = *value;
  // In OpenMetrics, an exemplar may follow after a '#'.
  cursor.skip_space();
  if (cursor.at_end() || cursor.take('#')) return true;
  out.time = cursor.take_number();
  cursor.skip_space();
  const bool is_time = out.time && *out.time >= 0 && *out.time < metric_time_end;
  return is_time && (cursor.at_end() || cursor.take('#'));
}

std::string unescaped(std::string_view value) {
  std::string out;
  for (std::size_t at = 0; at < value.size(); ++at) {
    const bool escaped = value[at] == '\\' && at + 1 < value.size();
    const char c = escaped ? value[++at] : value[at];
    out.push_back(escaped && c == 'n' ? '\n' : c);
  }
  return out;
}

}  // namespace daymark::usage::internal
