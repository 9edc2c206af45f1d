// Compares all verified answers with the inventory list and with the previous result.
#pragma once

#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "daymark/evidence/device_history.h"
#include "daymark/inventory/stocktake/compare/check_answer_internal.h"

namespace daymark::stocktake::internal {

/// One GPU in one location, merged from all answers that report it there.
struct ReportedGpu {
  const CheckedAnswer* answer = nullptr;
  const Claim* claim = nullptr;
  /// The index of its host. A host that answered twice has one index.
  std::size_t machine = 0;
  Errc twice{};                        ///< The duplicate rule that it violates, or 0.
  const ReportedGpu* other = nullptr;  ///< The entry that it conflicts with.
};

/// The rows of the auditor's lists, indexed by serial.
class ListIndex {
 public:
  ListIndex(std::vector<ExpectedAccelerator> accelerators,
            std::span<const IssuedChallenge> challenges);

  [[nodiscard]] std::span<const ExpectedAccelerator> rows_of(std::string_view serial) const;

  /// Returns the rows of the GPU's serial, or else the rows that list its host as a server.
  [[nodiscard]] std::span<const ExpectedAccelerator> rows_for(const CheckedAnswer& answer,
                                                              const Claim& claim) const;

  [[nodiscard]] std::span<const ExpectedAccelerator> rows() const { return rows_; }

  /// False if the challenges have sites but the list uses none of their names. The hosts then have
  /// to answer with site names that can't be compared with the list.
  [[nodiscard]] bool compares_sites() const { return compares_sites_; }

  /// True if the row names this site or no site.
  [[nodiscard]] static bool fits(const ExpectedAccelerator& row, const std::string& site);

 private:
  std::vector<ExpectedAccelerator> rows_;  ///< Sorted by serial, then by site.
  bool compares_sites_ = true;
};

/// The GPUs that were found in the previous stocktake.
class PreviousResult {
 public:
  explicit PreviousResult(const StocktakeResult* before);

  /// Returns null if the GPU was not found then.
  [[nodiscard]] const GpuResult* by_serial(const std::string& serial) const;

  /// The serial that the key of this claim signed for then, or null.
  [[nodiscard]] const std::string* earlier_serial_of(const Claim& claim) const;
  /// True if only other keys of the same kind signed for its serial then.
  [[nodiscard]] bool has_new_key(const Claim& claim) const;

  /// True if `answer` comes from the host that was called `name`, because most serials match.
  [[nodiscard]] bool is_same_host(const std::string& name, const CheckedAnswer& answer) const;

 private:
  std::map<std::string_view, const GpuResult*> serials_;
  evidence::DeviceHistory keys_;
  std::map<std::string_view, std::size_t> host_sizes_;
};

/// Returns each GPU once for each host that reports it. A rejected answer contributes only the
/// listed GPUs that no other answer reports.
[[nodiscard]] std::vector<ReportedGpu> merge_answers(std::span<const CheckedAnswer> answers,
                                                     const ListIndex& listed);

/// Finds a key, serial, chassis or TPM that is in two locations. If one location is better
/// supported than all others (by a beacon, the previous result, a signature or the list), the GPU
/// there keeps its status.
void find_duplicates(std::vector<ReportedGpu>& shown, const ListIndex& listed,
                     const PreviousResult& history);

/// What the answers are compared with.
struct ComparisonInput {
  ListIndex listed;
  PreviousResult history;
};

/// Assigns each row of the list to the best supported GPU that was reported for it, and appends the
/// remaining rows as missing. `results` has one entry for each element of `shown`, in the same
/// order.
void assign_rows(std::span<const ReportedGpu> shown, const ListIndex& listed,
                 std::vector<GpuResult>& results);

/// Returns the position of a status in attention_order.
[[nodiscard]] std::size_t attention_rank(GpuStatus status);

/// Fills `out.accelerators` and `out.hosts`.
void compare_with_list(std::vector<CheckedAnswer> answers, const ComparisonInput& with,
                       StocktakeResult& out);

}  // namespace daymark::stocktake::internal
