// What all answers show together, held against the list and the judgement before.
#pragma once

#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "daymark/inventory/stocktake/check_answer_internal.h"

namespace daymark::stocktake::internal {

/// One accelerator at one place, out of all that answers say of it there.
struct Shown {
  const Testimony* answer = nullptr;
  const Claim* claim = nullptr;
  /// Numbers hosts. A host that answered twice is one.
  std::size_t machine = 0;
  Errc twice{};                  ///< the rule that it breaks together with another; 0 for none
  const Shown* other = nullptr;  ///< that other one
};

/// What the auditor's lists say, by serial.
class Listed {
 public:
  Listed(std::vector<ExpectedAccelerator> accelerators, std::span<const PosedChallenge> challenges);

  [[nodiscard]] std::span<const ExpectedAccelerator> rows_of(std::string_view serial) const;

  /// Those of its serial, or else those of its host as a server.
  [[nodiscard]] std::span<const ExpectedAccelerator> rows_for(const Testimony& answer,
                                                              const Claim& claim) const;

  [[nodiscard]] std::span<const ExpectedAccelerator> rows() const { return rows_; }

  /// False where the challenges have halls and the list uses none of their names. Hosts must then
  /// answer with names that can't be compared with the list's.
  [[nodiscard]] bool compares_halls() const { return compares_halls_; }

  /// Whether a row names this hall, or none.
  [[nodiscard]] static bool fits(const ExpectedAccelerator& row, const std::string& hall);

 private:
  std::vector<ExpectedAccelerator> rows_;  ///< by serial, then hall
  bool compares_halls_ = true;
};

/// What the judgement before said of those that were there.
class History {
 public:
  explicit History(const StocktakeResult* before);

  /// Null where it was not there.
  [[nodiscard]] const GpuResult* by_serial(const std::string& serial) const;
  [[nodiscard]] const GpuResult* by_device(const Digest& device) const;

  /// Whether `answer` is of the host that was called `name`: both have mostly the same serials.
  [[nodiscard]] bool is_same_host(const std::string& name, const Testimony& answer) const;

 private:
  std::map<std::string_view, const GpuResult*> serials_;
  std::map<Digest, const GpuResult*> devices_;
  std::map<std::string_view, std::size_t> host_sizes_;
};

/// Each accelerator once for each host that shows it. Answers that are refused as a whole add those
/// on the list that nobody else shows.
[[nodiscard]] std::vector<Shown> gather_shown(std::span<const Testimony> answers,
                                              const Listed& listed);

/// Finds one key, serial, chassis or TPM in two places. Where one place is better supported than
/// all others it keeps its standing: by a beacon, by the judgement before, by a signature, by the
/// list.
void find_twice(std::vector<Shown>& shown, const Listed& listed, const History& history);

/// What the answers are compared with.
struct Comparison {
  Listed listed;
  History history;
};

/// Gives each row of the list to the best supported accelerator that was shown for it, and adds the
/// rows that are left as missing. `judged` has an entry for each of `shown`, in that order.
void assign_rows(std::span<const Shown> shown, const Listed& listed,
                 std::vector<GpuResult>& judged);

/// The place of a standing in attention_order.
[[nodiscard]] std::size_t attention_rank(GpuStatus standing);

/// Fills accelerators and hosts.
void match_answers(std::vector<Testimony> answers, const Comparison& with, StocktakeResult& out);

}  // namespace daymark::stocktake::internal
