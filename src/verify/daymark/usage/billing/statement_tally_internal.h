// Adds up verified shares into the tables of a statement.
#pragma once

#include <map>
#include <set>

#include "daymark/usage/billing/statement.h"

namespace daymark::billing {

/// Not thread-safe. The statement and the price list must outlive it.
class StatementTally {
 public:
  /// `out` must have its scope and account.
  StatementTally(const StatementRequest& request, Statement& out);

  /// The following days are this GPU's.
  void begin_gpu(const Member& member, std::span<const HashedHead> days);

  /// Errors: those of PriceList::price_of.
  [[nodiscard]] Outcome<void> add_day(const Hours& hours, std::span<const Label> labels);

  /// The same for shares that are in no summary.
  [[nodiscard]] Outcome<void> add_shares(std::span<const Share> shares,
                                         std::span<const Label> labels);

  void finish();

 private:
  struct Sum {
    Use use;
    double cost = 0;
  };

  using Key = std::pair<State, std::vector<std::string>>;

  [[nodiscard]] std::string name_in(Column column, const Label& label) const;
  void add_to_tables(State state, const Label& label, const Sum& sum);
  void add_share(const Share& share, std::vector<Use>& by_job);
  [[nodiscard]] Outcome<void> add_jobs(std::span<const Use> by_job, std::span<const Label> labels);

  const PriceList* prices_;
  Statement& out_;
  std::vector<std::map<Key, Sum>> sums_;  ///< One for each table.
  std::set<std::string> gpu_names_;
  std::string gpu_;
  std::string model_;
  std::optional<double> price_;
  TimeRange in_fleet_;
};

}  // namespace daymark::billing
