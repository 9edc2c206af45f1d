#include "daymark/agent/metering/job_account.h"

namespace daymark::agent {

namespace {

/// Shorter records would fill the ledger of a GPU whose programs change often.
constexpr Millis shortest_job = seconds(10);

}  // namespace

Outcome<JobAccount> JobAccount::create(const usage::AccountOptions& options, UnixMillis began) {
  DAYMARK_TRY(usage::Accountant accountant, usage::Accountant::create(options));
  return JobAccount(options, std::move(accountant), began);
}

Outcome<void> JobAccount::add(const usage::Sample& sample, const JobId& job) {
  // A change that came too soon counts from its own sample if the next one is far away.
  if (const auto deferred = std::exchange(deferred_, {});
      deferred && sample.at - deferred->first.at >= shortest_job)
    DAYMARK_CHECK(begin_job(deferred->first, deferred->second));
  DAYMARK_CHECK(accountant_.add(sample));
  if (job == job_) return {};
  if (!job_since_ || sample.at - *job_since_ >= shortest_job) return begin_job(sample, job);
  deferred_.emplace(sample, job);
  return {};
}

Outcome<void> JobAccount::begin_job(const usage::Sample& sample, const JobId& job) {
  close();
  DAYMARK_TRY(accountant_, usage::Accountant::create(options_));
  job_ = job;
  job_since_ = sample.at;
  DAYMARK_CHECK(accountant_.add(sample));
  return {};
}

void JobAccount::keep(const std::vector<usage::UsageInterval>& intervals) {
  for (const usage::UsageInterval& interval : intervals) {
    governor::UsageRequest& one = complete_.emplace_back();
    one.start = began_ + interval.start;
    one.end = began_ + interval.end;
    one.use = interval.use;
    one.level = Level::host_signed;
    one.job = job_;
    activity_.push_back({{one.start, one.end}, interval.activity});
  }
}

std::vector<governor::UsageRequest> JobAccount::take(const JobId& otherwise) {
  keep(accountant_.take_complete());
  std::vector<governor::UsageRequest> out = std::exchange(complete_, {});
  taken_activity_ = std::exchange(activity_, {});
  for (governor::UsageRequest& one : out)
    if (one.job == JobId{}) one.job = otherwise;
  return out;
}

void JobAccount::close() {
  keep(accountant_.take_complete());
  const Result<usage::Account> last = std::move(accountant_).finish();
  if (last) keep(last->intervals);  // A single sample gives no interval.
}

}  // namespace daymark::agent
