#include "daymark/base/input/input_summary.h"

#include <algorithm>

#include "daymark/base/text.h"

namespace daymark {

bool may_hide_data(SkipReason reason) {
  return reason == SkipReason::damaged || reason == SkipReason::no_serial ||
         reason == SkipReason::unclear_serial;
}

void InputSummary::skip(SkipReason reason, RowPosition position, std::string_view text) {
  constexpr std::size_t shown_bytes = 72;
  auto group = std::ranges::find(skipped, reason, &SkippedRows::reason);
  if (group == skipped.end()) group = skipped.insert(group, {reason, 0, {}});
  if (++group->count > SkippedRows::examples_max) return;
  text = trim(text);
  std::string shown = sanitise(utf8_prefix(text, shown_bytes), {.replacement = ' '});
  if (text.size() > shown_bytes) shown += "…";
  group->examples.push_back({sanitise(position.sheet), position.line, std::move(shown)});
}

void InputSummary::add_column(std::string_view meaning, std::string_view name) {
  UsedColumn column{std::string(meaning), sanitise(name, {.replacement = ' '})};
  if (std::ranges::find(columns, column) == columns.end()) columns.push_back(std::move(column));
}

void InputSummary::add_note(InputNote note) {
  const auto is_same = [&](const InputNote& other) {
    return other.name == note.name && other.text == note.text;
  };
  if (std::ranges::none_of(notes, is_same)) notes.push_back(std::move(note));
}

std::uint64_t InputSummary::rows_skipped() const {
  std::uint64_t sum = 0;
  for (const SkippedRows& group : skipped)
    sum += group.count;
  return sum;
}

std::uint64_t InputSummary::rows_skipped(SkipReason reason) const {
  const auto group = std::ranges::find(skipped, reason, &SkippedRows::reason);
  return group == skipped.end() ? 0 : group->count;
}

bool InputSummary::may_be_incomplete() const {
  return std::ranges::any_of(notes, &InputNote::is_warning) ||
         std::ranges::any_of(skipped, may_hide_data, &SkippedRows::reason);
}

}  // namespace daymark
