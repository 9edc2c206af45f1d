#include "daymark/authority/sync/writer.h"

#include <future>

#include "daymark/authority/authority.h"

namespace daymark::authority::sync {

static_assert(statements_max <= renewal_group_max, "every job fits into a group");

StatementWriter::StatementWriter(Authority& authority)
    : authority_(authority), queue_([this](const std::vector<Job>& jobs) { process(jobs); }) {}

void StatementWriter::store_then(std::span<Submission> submissions, std::function<void()> done) {
  Job job{submissions, std::move(done)};
  if (!authority_.is_concurrent()) return process({&job, 1});
  queue_.push(std::move(job));
}

void StatementWriter::store(std::span<Submission> submissions) {
  const auto done = std::make_shared<std::promise<void>>();
  const std::future<void> stored = done->get_future();
  store_then(submissions, [done] { done->set_value(); });
  stored.wait();
}

void StatementWriter::process(std::span<const Job> jobs) {
  while (!jobs.empty()) {
    std::vector<Submission*> group;
    std::size_t taken = 0;
    for (; taken < jobs.size(); ++taken) {
      if (group.size() + jobs[taken].submissions.size() > renewal_group_max) break;
      for (Submission& one : jobs[taken].submissions)
        group.push_back(&one);
    }
    store_statements({authority_.records(), *verifier_, authority_.clock().now(),
                      &authority_.orders().charters(), &authority_.renewals()},
                     group);
    for (const Job& job : jobs.first(taken))
      job.done();
    jobs = jobs.subspan(taken);
  }
}

}  // namespace daymark::authority::sync
