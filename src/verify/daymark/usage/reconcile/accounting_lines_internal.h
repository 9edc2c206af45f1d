// Parses the lines of `sacct` one at a time, by the names of its columns, and finds the nodes that
// are being compared in the NodeList of a job.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/input/host_list.h"
#include "daymark/usage/reconcile/reconcile_rows_internal.h"

namespace daymark::usage::internal {

enum class AccountingColumn : std::size_t {
  raw_id,
  id,
  user,
  account,
  partition,
  state,
  allocated,
  requested,
  elapsed_seconds,
  elapsed,
  joules,
  rounded_joules,
  nodes,
  node_list,
  start,
  submit,
  count
};

/// The values of a job or a step. The views are valid until the next line is read.
struct AccountingLine {
  std::string_view job;
  std::string_view step;  ///< What follows the dot in "7.batch" or "7.0".
  std::optional<double> gpus;
  std::optional<double> seconds;
  std::optional<double> joules;
  double nodes = 1;
  std::optional<HostList> hosts;  ///< Absent without NodeList, or if the job never started.
};

/// Skips and counts titles, headers and damaged lines. Not thread-safe.
class AccountingLines {
 public:
  /// Both arguments must outlive the object.
  AccountingLines(DecodingStream& input, InputSummary& summary)
      : rows_(input, summary), summary_(summary) {}

  /// Returns the next job or step, which the caller must use or skip, or nothing at the end.
  /// Errors: errc::accounting_header, errc::accounting_plain, and those of ComparedRows.
  [[nodiscard]] Outcome<std::optional<AccountingLine>> next();

  /// A cell of the current line. It is empty if there is no such column.
  [[nodiscard]] std::string_view cell(AccountingColumn column) const;

  [[nodiscard]] bool has(AccountingColumn column) const { return place(column).has_value(); }

  /// The number of headers so far. Each starts the output of another run of sacct.
  [[nodiscard]] std::uint32_t section() const { return section_; }

  [[nodiscard]] std::uint64_t number() const { return rows_.line(); }

  [[nodiscard]] bool has_line_end() const { return rows_.has_line_end(); }

  void skip(SkipReason reason) { rows_.skip(reason); }

  void skip_damaged_job();

  /// True if the file ends within the NodeList of `line`, the current line, and the missing part
  /// may have named `node`. A missing line feed alone is no damage, because editors leave it out.
  [[nodiscard]] bool may_have_lost(std::string_view node, const AccountingLine& line) const;

  [[nodiscard]] const std::set<std::string, std::less<>>& damaged_jobs() const {
    return damaged_jobs_;
  }

 private:
  using Places =
      std::array<std::optional<std::size_t>, static_cast<std::size_t>(AccountingColumn::count)>;

  [[nodiscard]] Outcome<void> find_header();
  [[nodiscard]] bool take_header();
  void skip_other_line();
  void remember_damaged_job();
  /// True if the file ends within `column`, a list of resources, and GPUs may be missing from it.
  [[nodiscard]] bool may_have_lost_gpus(AccountingColumn column, const AccountingLine& line) const;
  /// Adds a note if the file ends within a time or an energy, which may thus lack digits.
  void note_unterminated_value();
  /// Returns the values, or the column that is invalid.
  [[nodiscard]] std::expected<AccountingLine, AccountingColumn> parse_line() const;
  [[nodiscard]] std::expected<std::optional<double>, AccountingColumn> figure(
      AccountingColumn column) const;
  [[nodiscard]] std::expected<std::optional<double>, AccountingColumn> elapsed() const;
  [[nodiscard]] std::expected<std::optional<double>, AccountingColumn> consumed_energy() const;

  [[nodiscard]] AccountingColumn id_column() const {
    return has(AccountingColumn::raw_id) ? AccountingColumn::raw_id : AccountingColumn::id;
  }

  [[nodiscard]] const std::optional<std::size_t>& place(AccountingColumn column) const {
    return places_[static_cast<std::size_t>(column)];
  }

  ComparedRows rows_;
  InputSummary& summary_;
  std::size_t width_ = 0;  ///< The number of cells in the header.
  std::uint32_t section_ = 0;
  Places places_{};
  std::set<std::string, std::less<>> damaged_jobs_;
};

class SelectedNodes {
 public:
  explicit SelectedNodes(std::vector<std::string> names);

  /// Sorted, and without duplicates.
  [[nodiscard]] const std::vector<std::string>& names() const { return names_; }

  /// Returns views of the names that HostList::contains() finds. It looks at no more names than the
  /// shorter of the two lists has, so a small job is cheap in a large cluster.
  [[nodiscard]] std::vector<std::string_view> find_in(const HostList& hosts) const;

 private:
  std::vector<std::string> names_;
  std::multimap<std::string, std::size_t> by_short_name_;  ///< Indices into names_.
};

}  // namespace daymark::usage::internal
