// Counts what comes of the tries of one attack.
#pragma once

#include <map>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// Of the governor's or verifier's error; where an authority answered in a sentence, the error
/// whose sentence it is.
[[nodiscard]] std::string refusal_name(const Failure& failure);

/// Not thread-safe.
class Tally {
 public:
  /// `row` names the attack; its counts are filled in by `finish`.
  explicit Tally(AttackResult row) : row_(std::move(row)) {}

  void count_passed();
  /// `sign`: the refusal's name.
  void count_refused(std::string_view sign);

  /// Passed where the attacked accepted it, else refused by that error's name.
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

/// The name that was counted most often; of equals the first by letter. Empty without any.
[[nodiscard]] std::string most_frequent(
    const std::map<std::string, std::uint64_t, std::less<>>& counts);

}  // namespace daymark::threats
