#include "daymark/usage/statement.h"

#include <algorithm>
#include <limits>

#include "daymark/usage/statement_tally_internal.h"

namespace daymark::usage {

namespace {

using Records = std::span<const ledger::UsageRecord>;

/// Whether these records and no others make up the ledger.
bool makes_up(Records records, const ledger::Head& head) {
  // Whether a record was plausible the chip has ruled, which knows its peak.
  constexpr ledger::Peak any{{std::numeric_limits<std::uint64_t>::max()}};
  ledger::SumTree tree(any);
  const bool all = std::ranges::all_of(
      records, [&](const ledger::UsageRecord& record) { return tree.append(record).has_value(); });
  return all && tree.head() == head;
}

}  // namespace

bool Statement::is_proven() const {
  return std::ranges::all_of(chips, [](const ChipCoverage& chip) {
    return chip.is_proven && chip.is_complete && !chip.up_to;
  });
}

Result<Statement> state_usage(std::span<const ChipRecords> chips, const StatementOptions& options,
                              const JobLabels& labels) {
  internal::Tally tally(options, labels);
  std::vector<ChipCoverage> coverage;
  for (const ChipRecords& chip : chips) {
    const std::uint64_t counted = chip.ledger.size.value;
    const Records attested =
        Records(chip.records).first(std::min<std::size_t>(chip.records.size(), counted));
    DAYMARK_CHECK(tally.add(chip.name, attested, chip.activity));
    const bool is_whole = makes_up(attested, chip.ledger);
    coverage.push_back(
        {chip.name, counted, attested.size(), chip.ledger.totals, is_whole, is_whole});
    const TimeRange range = internal::recorded_range(chip, true, month_named(options.month));
    coverage.back().time = internal::divide_time(attested, range);
  }
  DAYMARK_TRY(Statement out, std::move(tally).finish());
  out.chips = std::move(coverage);
  out.time = internal::total_time(out.chips);
  return out;
}

}  // namespace daymark::usage
