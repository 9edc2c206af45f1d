// Counts the results of the attempts at one attack.
#pragma once

#include <map>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// Returns the name of the error. If the failure quotes an authority's error message, this is the
/// name of the quoted error.
[[nodiscard]] std::string refusal_name(const Failure& failure);

/// Not thread-safe.
class Tally {
 public:
  /// `row` describes the attack. finish() returns it with the counts filled in.
  explicit Tally(AttackResult row) : row_(std::move(row)) {}

  void count_passed();
  /// `sign` is the name of the error that refused the attempt.
  void count_refused(std::string_view sign);

  /// Counts a success if `answer` has a value, and otherwise a refusal with the name of its error.
  template <class T>
  void count(const Outcome<T>& answer) {
    if (answer) return count_passed();
    count_refused(refusal_name(answer.error()));
  }

  [[nodiscard]] AttackResult finish() const;

 private:
  AttackResult row_;
  std::map<std::string, std::uint64_t, std::less<>> signs_;
};

/// Returns the most frequent name, the alphabetically first in a tie, or an empty string if there
/// are none.
[[nodiscard]] std::string most_frequent(
    const std::map<std::string, std::uint64_t, std::less<>>& counts);

}  // namespace daymark::threats
