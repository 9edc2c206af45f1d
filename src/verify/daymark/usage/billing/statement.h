// A usage statement: who used the fleet's GPUs during a period (PROTOCOL §15).
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/phrase.h"
#include "daymark/usage/billing/ledger_head.h"
#include "daymark/usage/billing/price_list.h"

namespace daymark::billing {

/// What the lines of a table can be grouped by. The last three describe the GPU, and the others the
/// job.
enum class Column : unsigned char {
  account,
  user,
  job,
  partition,
  program,
  pod_namespace,
  workload,
  model,
  host,
  gpu
};

/// As in --by, CSV and JSON, in the order of Column.
inline constexpr auto column_names =
    std::to_array<std::string_view>({"account", "user", "job", "partition", "program", "namespace",
                                     "workload", "model", "host", "gpu"});

[[nodiscard]] constexpr std::string_view name_of(Column column) {
  return column_names.at(static_cast<std::size_t>(column));
}

[[nodiscard]] constexpr bool describes_gpu(Column column) {
  return column >= Column::model;
}

[[nodiscard]] inline std::vector<Column> default_columns(bool is_for_account) {
  return is_for_account ? std::vector{Column::user, Column::job} : std::vector{Column::account};
}

/// As in GpuTime.
enum class State : unsigned char { allocated, free, unmetered };

[[nodiscard]] constexpr std::string_view name_of(State state) {
  return std::to_array<std::string_view>({"allocated", "free", "unmetered"})
      .at(static_cast<std::size_t>(state));
}

struct Line {
  State state = State::allocated;
  /// One for each column. A name is empty if it is unknown, or if the time belongs to no job.
  std::vector<std::string> names;
  Use use;
  double cost = 0;  ///< Only allocated time has one. It is not rounded.

  /// Whether some of its time has no utilisation, so that it may have been idle for longer.
  [[nodiscard]] bool lacks_utilisation() const {
    return (use.held - use.activity.known).value * 100 > use.held.value;
  }
};

/// The hours of its lines add up to Statement::time.
struct Table {
  std::vector<Column> columns;
  std::vector<Line> lines;  ///< Sorted by state and names.

  /// The sum of the lines' costs as they are printed, with two decimals.
  [[nodiscard]] double cost() const;
};

/// A GPU that has unmetered time, or whose summaries are not all there.
struct GpuGap {
  std::string gpu;
  Millis unmetered;
  bool is_unfinished = false;
  std::optional<UnixMillis> reported_until =
      {};  ///< Empty if the GPU has no summary in the period.
};

/// Selects what is computed from a proof.
struct StatementRequest {
  std::vector<std::vector<Column>> tables;  ///< A table without columns gets the default ones.
  const PriceList* prices = nullptr;
};

struct Statement {
  Scope scope;
  std::optional<std::string> account;  ///< Empty for the whole fleet.
  std::string fleet_name;
  std::vector<Digest> charters;  ///< The fingerprints of the fleet's charters, oldest first.
  bool is_trial = false;
  bool is_metering_only = false;
  Digest root{};  ///< The head of the ledger, and where and when the log has it.
  LeafIndex log_index;
  UnixMillis logged_at;
  Coverage fleet;
  std::uint64_t gpus = 0;  ///< These count only the GPUs that the proof shows.
  std::uint64_t simulated_gpus = 0;
  std::uint64_t gpus_without_orders = 0;  ///< Only the authority says when they joined or left.
  std::uint64_t exported_gpus = 0;        ///< Some of their time is from a host's usage proof.
  std::uint64_t unsigned_jobs = 0;       ///< The jobs in such proofs whose accounts are not signed.
  bool lacks_time_before_steps = false;  ///< Some job has Label::from_first_step.
  /// An account's statement has only allocated time, here and in `days` and `tables`.
  GpuTime time;
  Use use;
  std::vector<GpuTime> days;  ///< One for each day of the period.
  std::vector<Table> tables;
  std::vector<GpuGap> gaps;
  std::map<std::string, double> prices;  ///< For one hour of each model that has allocated time.
  std::optional<std::string> currency;   ///< Empty without a price list.

  [[nodiscard]] bool has_ended() const { return scope.until == scope.period.range().end; }

  /// PROTOCOL §15.4.
  [[nodiscard]] bool is_complete() const { return has_ended() && fleet.unfinished == 0; }
};

/// One line that says what is covered, what is not, and who measured it.
[[nodiscard]] std::string summary_of(const Statement& statement, Language language);

/// Sentences on the method, the gaps and the log.
[[nodiscard]] std::vector<std::string> notes_of(const Statement& statement, Language language);

/// The heading, the lines and the total of a table, as cells for people.
[[nodiscard]] std::vector<std::vector<std::string>> cells_of(const Statement& statement,
                                                             const Table& table, Language language);

// These print the statement's first table.
[[nodiscard]] std::string to_text(const Statement& statement, Language language);
[[nodiscard]] std::string to_json(const Statement& statement, Language language);
/// RFC 4180. Text that a spreadsheet would take for a formula starts with an apostrophe.
[[nodiscard]] std::string to_csv(const Statement& statement);

/// The columns that to_focus() needs in order to keep the detail of `columns`.
[[nodiscard]] std::vector<Column> focus_columns(std::vector<Column> columns);

/// The allocated time as a FOCUS 1.2 data set in CSV. `table` must have focus_columns(), and the
/// statement must have been made with `prices`.
[[nodiscard]] std::string to_focus(const Statement& statement, const Table& table,
                                   const PriceList& prices);

}  // namespace daymark::billing
