#include "daymark/redteam/threats/tally.h"

#include <algorithm>

#include "daymark/base/error_table.h"

namespace daymark::threats {

void Tally::count_passed() {
  ++row_.passed.tries;
  ++row_.passed.count;
}

void Tally::count_refused(std::string_view sign) {
  ++row_.passed.tries;
  ++signs_[std::string(sign)];
}

AttackResult Tally::finish() const {
  AttackResult out = row_;
  out.sign = most_frequent(signs_);
  return out;
}

std::string refusal_name(const Failure& failure) {
  for (const ErrorEntry& entry : error_table())
    if (failure.detail.contains(entry.english)) return std::string(entry.name);
  return std::string(entry_of(failure.error.code).name);
}

std::string most_frequent(const std::map<std::string, std::uint64_t, std::less<>>& counts) {
  const auto found = std::ranges::max_element(
      counts, [](const auto& one, const auto& other) { return one.second < other.second; });
  return found == counts.end() ? std::string() : found->first;
}

}  // namespace daymark::threats
