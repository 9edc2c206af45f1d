#include <cmath>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/usage/billing/statement_tally_internal.h"

namespace daymark::billing {

double Table::cost() const {
  double cents = 0;
  for (const Line& line : lines)
    cents += std::round(line.cost * 100);
  return cents / 100;
}

StatementTally::StatementTally(const StatementRequest& request, Statement& out)
    : prices_(request.prices), out_(out), sums_(request.tables.size()) {
  out.days.resize(out.scope.period.days());
  for (const std::vector<Column>& columns : request.tables) {
    out.tables.push_back(
        {columns.empty() ? default_columns(out.account.has_value()) : columns, {}});
  }
  if (prices_ != nullptr) out.currency = prices_->currency();
}

void StatementTally::begin_gpu(const Member& member, std::span<const HashedHead> days) {
  gpu_ = name_of(member);
  // A replacement GPU has the name of its predecessor, and two hosts can have the same name.
  if (!gpu_names_.insert(gpu_).second)
    gpu_ += " (" + to_hex(crypto::chip_id(member.key).view()).substr(0, 8) + ")";
  model_ = sanitise(member.model);
  price_.reset();
  in_fleet_ = member.in_fleet(out_.scope.range());
  ++out_.gpus;
  if (model_.starts_with("simulated")) ++out_.simulated_gpus;
  const Coverage coverage = coverage_of(member, days, out_.scope);
  if (coverage.unmetered != Millis{} || coverage.unfinished != 0) {
    out_.gaps.push_back({gpu_, coverage.unmetered, coverage.unfinished != 0});
    std::optional<UnixMillis>& until = out_.gaps.back().reported_until;
    if (!days.empty()) until = days.back().head.until;
    for (const Export& one : out_.scope.exports_of(member.key))
      until = std::max(until.value_or(one.time.end), one.time.end);
  }
  if (out_.account) return;
  if (coverage.unmetered != Millis{}) add_to_tables(State::unmetered, {}, {{coverage.unmetered}});
  // All time starts as unmetered, and each share is subtracted from it.
  for (std::size_t day = 0; day < out_.days.size(); ++day)
    out_.days[day].add({{}, {}, out_.scope.period.range_of(day).within(in_fleet_).length()});
}

/// Concurrent shares are rounded separately, so splitting them can be off by milliseconds.
void StatementTally::add_share(const Share& share, std::vector<Use>& by_job) {
  const std::vector<Midnight>& midnights = out_.scope.period.midnights;
  for (TimeRange left = share.time.within(in_fleet_); !left.empty();) {
    const auto next = std::ranges::upper_bound(midnights, left.start, {}, &Midnight::time);
    const TimeRange part{left.start, std::min(left.end, next->time)};
    const Use use = prorate(share.use, share.time, part);
    by_job[share.job].add(use);
    GpuTime& day = out_.days[static_cast<std::size_t>(next - midnights.begin() - 1)];
    const Millis metered = out_.account ? Millis{} : use.held;
    day.add(share.job == 0 ? GpuTime{{}, use.held, -metered} : GpuTime{use.held, {}, -metered});
    left.start = part.end;
  }
}

Outcome<void> StatementTally::add_day(const Hours& hours, std::span<const Label> labels) {
  std::vector<Use> by_job(labels.size() + 1);
  for (const Hour& hour : hours) {
    for (const Share& share : hour.shares)
      if (!share.hidden) add_share(share, by_job);
  }
  return add_jobs(by_job, labels);
}

Outcome<void> StatementTally::add_shares(std::span<const Share> shares,
                                         std::span<const Label> labels) {
  std::vector<Use> by_job(labels.size() + 1);
  for (const Share& share : shares)
    add_share(share, by_job);
  return add_jobs(by_job, labels);
}

/// The first of `by_job` is free time, and the others belong to the labels.
Outcome<void> StatementTally::add_jobs(std::span<const Use> by_job, std::span<const Label> labels) {
  if (by_job.front().held != Millis{}) add_to_tables(State::free, {}, {by_job.front()});
  for (std::size_t i = 0; i < labels.size(); ++i) {
    const Use& use = by_job[i + 1];
    if (use.held == Millis{}) continue;
    if (labels[i].from_first_step) out_.lacks_time_before_steps = true;
    if (prices_ != nullptr && !price_) {
      DAYMARK_TRY(price_, prices_->price_of(model_));
      out_.prices[model_] = *price_;
    }
    add_to_tables(State::allocated, labels[i],
                  {use, usage::hours_in(use.held) * price_.value_or(0)});
  }
  return {};
}

std::string StatementTally::name_in(Column column, const Label& label) const {
  switch (column) {
    case Column::account: return sanitise(label.account);
    case Column::user: return sanitise(label.user);
    case Column::job: return sanitise(label.job);
    case Column::partition: return sanitise(label.partition);
    case Column::program: return sanitise(label.program);
    case Column::pod_namespace: return sanitise(label.pod_namespace);
    case Column::workload: return sanitise(label.workload);
    case Column::model: return model_;
    case Column::host: return gpu_.contains('/') ? gpu_.substr(0, gpu_.find('/')) : "";
    case Column::gpu: break;
  }
  return gpu_;
}

void StatementTally::add_to_tables(State state, const Label& label, const Sum& sum) {
  if (state != State::unmetered) out_.use.add(sum.use);
  if (state == State::allocated) out_.time.add({sum.use.held, {}, {}});
  for (std::size_t i = 0; i < sums_.size(); ++i) {
    Key key{state, {}};
    key.second.reserve(out_.tables[i].columns.size());
    for (const Column column : out_.tables[i].columns)
      key.second.push_back(name_in(column, label));
    Sum& total = sums_[i][std::move(key)];
    total.use.add(sum.use);
    total.cost += sum.cost;
  }
}

void StatementTally::finish() {
  if (!out_.account) {
    out_.time.unmetered = out_.fleet.unmetered;
    out_.time.free = out_.fleet.in_fleet - out_.time.unmetered - out_.time.allocated;
  }
  for (GpuTime& day : out_.days)
    day.unmetered = std::max(day.unmetered, Millis{});
  for (std::size_t i = 0; i < sums_.size(); ++i) {
    out_.tables[i].lines.reserve(sums_[i].size());
    while (!sums_[i].empty()) {
      auto node = sums_[i].extract(sums_[i].begin());
      out_.tables[i].lines.push_back(
          {node.key().first, std::move(node.key().second), node.mapped().use, node.mapped().cost});
    }
  }
}

}  // namespace daymark::billing
