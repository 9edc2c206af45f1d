#include "daymark/usage/disclosure/disclosure_choice.h"

#include <algorithm>
#include <numeric>

#include "daymark/base/hex.h"

namespace daymark::usage {

namespace {

/// True if `asked` is `name`, or one of the parts of `name` that are joined by '+'.
bool matches_job_name(std::string_view name, std::string_view asked) {
  if (name == asked) return true;
  while (!name.empty()) {
    const std::size_t end = std::min(name.find('+'), name.size());
    if (name.substr(0, end) == asked) return true;
    name.remove_prefix(std::min(end + 1, name.size()));
  }
  return false;
}

bool is_job(const JobId& job, const std::string& asked, const JobLabels& labels) {
  if (asked.empty()) return true;
  if (job == JobId{}) return false;
  const auto label = labels.find(job);
  return to_hex(job.view()) == asked ||
         (label != labels.end() && matches_job_name(label->second.name, asked));
}

JobLabel fields_shown(const JobLabel& label, const StatementOptions& options) {
  JobLabel out;
  if (options.by_job) out = {label.salt, label.name, "", "", ""};
  if (options.by_user) out.user = label.user;
  if (options.by_account) out.account = label.account;
  if (options.by_partition) out.partition = label.partition;
  if (options.by_program) out.program = label.program;
  // With the seed, a reader could guess the fields that are withheld.
  out.seed = label.seed;
  if (!is_bound(out)) out.seed.reset();
  return out;
}

}  // namespace

ShownRecords choose_records(const AttestedRecords& from, const RecordChoice& choice,
                            const JobLabels& labels) {
  ShownRecords out{&from, {}};
  if (!choice.chip.empty() && choice.chip != from.chip.name) return out;
  const std::size_t first =
      from.ledger_before.empty() ? 0 : from.chip.ledger.size.value - from.chip.records.size();
  const auto meets = [&](std::size_t place) {
    const ledger::UsageRecord& record = from.chip.records[place];
    const bool is_numbered =
        choice.numbers.empty() ||
        std::ranges::find(choice.numbers, first + place) != choice.numbers.end();
    return is_numbered && (!choice.month || choice.month->holds(record.start)) &&
           is_job(record.job, choice.job, labels);
  };
  for (std::size_t place = 0; place < from.chip.records.size(); ++place) {
    if (meets(place)) out.places.push_back(place);
  }
  return out;
}

ShownRecords choose_whole_month(const AttestedRecords& from, const std::optional<Month>& month) {
  const std::vector<ledger::UsageRecord>& records = from.chip.records;
  const auto first_from = [&](UnixMillis time) {
    return std::ranges::lower_bound(records, time, {}, &ledger::UsageRecord::start) -
           records.begin();
  };
  auto begin = month ? first_from(month->begin) : 0;
  auto end = month ? first_from(month->end) : std::ssize(records);
  if (begin > 0) --begin;
  if (end < std::ssize(records)) ++end;
  ShownRecords out{&from, std::vector<std::size_t>(static_cast<std::size_t>(end - begin))};
  std::iota(out.places.begin(), out.places.end(), static_cast<std::size_t>(begin));
  return out;
}

JobLabels labels_shown(std::span<const ShownRecords> chips, const StatementOptions& options,
                       const JobLabels& labels) {
  const std::optional<Month> month = month_named(options.month);
  JobLabels out;
  const auto add = [&](const ledger::UsageRecord& record) {
    const auto label = labels.find(record.job);
    if (label == labels.end() || (month && !month->holds(record.start))) return;
    if (!out.contains(record.job)) out[record.job] = fields_shown(label->second, options);
  };
  for (const ShownRecords& chip : chips) {
    for (const std::size_t place : chip.places)
      add(chip.from->chip.records[place]);
  }
  return out;
}

}  // namespace daymark::usage
