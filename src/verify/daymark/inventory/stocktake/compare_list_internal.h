// Compares all verified answers with the inventory list and with the previous result.
#pragma once

#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "daymark/inventory/stocktake/check_answer_internal.h"

namespace daymark::stocktake::internal {

/// One GPU in one location, merged from all answers that report it there.
struct Shown {
  const Testimony* answer = nullptr;
  const Claim* claim = nullptr;
  /// The index of its host. A host that answered twice has one index.
  std::size_t machine = 0;
  Errc twice{};                  ///< The duplicate rule that it violates, or 0.
  const Shown* other = nullptr;  ///< The entry that it conflicts with.
};

/// The rows of the auditor's lists, indexed by serial.
class Listed {
 public:
  Listed(std::vector<ExpectedAccelerator> accelerators, std::span<const PosedChallenge> challenges);

  [[nodiscard]] std::span<const ExpectedAccelerator> rows_of(std::string_view serial) const;

  /// Returns the rows of the GPU's serial, or else the rows that list its host as a server.
  [[nodiscard]] std::span<const ExpectedAccelerator> rows_for(const Testimony& answer,
                                                              const Claim& claim) const;

  [[nodiscard]] std::span<const ExpectedAccelerator> rows() const { return rows_; }

  /// False if the challenges have sites but the list uses none of their names. The hosts then have
  /// to answer with site names that can't be compared with the list.
  [[nodiscard]] bool compares_halls() const { return compares_halls_; }

  /// True if the row names this site or no site.
  [[nodiscard]] static bool fits(const ExpectedAccelerator& row, const std::string& hall);

 private:
  std::vector<ExpectedAccelerator> rows_;  ///< Sorted by serial, then by site.
  bool compares_halls_ = true;
};

/// The GPUs that were found in the previous stocktake.
class History {
 public:
  explicit History(const StocktakeResult* before);

  /// Returns null if the GPU was not found then.
  [[nodiscard]] const GpuResult* by_serial(const std::string& serial) const;
  [[nodiscard]] const GpuResult* by_device(const Digest& device) const;

  /// True if `answer` comes from the host that was called `name`, because most serials match.
  [[nodiscard]] bool is_same_host(const std::string& name, const Testimony& answer) const;

 private:
  std::map<std::string_view, const GpuResult*> serials_;
  std::map<Digest, const GpuResult*> devices_;
  std::map<std::string_view, std::size_t> host_sizes_;
};

/// Returns each GPU once for each host that reports it. A rejected answer contributes only the
/// listed GPUs that no other answer reports.
[[nodiscard]] std::vector<Shown> gather_shown(std::span<const Testimony> answers,
                                              const Listed& listed);

/// Finds a key, serial, chassis or TPM that is in two locations. If one location is better
/// supported than all others (by a beacon, the previous result, a signature or the list), the GPU
/// there keeps its status.
void find_twice(std::vector<Shown>& shown, const Listed& listed, const History& history);

/// What the answers are compared with.
struct Comparison {
  Listed listed;
  History history;
};

/// Assigns each row of the list to the best supported GPU that was reported for it, and appends the
/// remaining rows as missing. `judged` has one entry for each element of `shown`, in the same
/// order.
void assign_rows(std::span<const Shown> shown, const Listed& listed,
                 std::vector<GpuResult>& judged);

/// Returns the position of a status in attention_order.
[[nodiscard]] std::size_t attention_rank(GpuStatus standing);

/// Fills `out.accelerators` and `out.hosts`.
void match_answers(std::vector<Testimony> answers, const Comparison& with, StocktakeResult& out);

}  // namespace daymark::stocktake::internal
