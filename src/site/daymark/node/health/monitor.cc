#include "daymark/node/health/monitor.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/exposition.h"
#include "daymark/node/health/diagnosis.h"

namespace daymark::health {

namespace {

std::string expiry_metrics(std::span<const authority::Expiry> expiries) {
  Exposition out(ExpositionForm::text);
  authority::put_expiries(out, authority::metrics_of(expiries));
  return out.finish();
}

}  // namespace

std::string problem_metrics(std::span<const Problem> problems) {
  Exposition out(ExpositionForm::text);
  out.gauge("check_problems",
            "Number of problems that `daymark doctor` finds with the check in the check label");
  for (const std::string_view name : check_names) {
    const auto count = std::ranges::count(
        problems, name, [](const Problem& problem) { return name_of(problem.check); });
    out.sample(static_cast<double>(count), fmt::format(R"(check="{}")", name));
  }
  return out.finish();
}

Monitor::Monitor(installation::Directory directory, Clock& clock)
    : directory_(std::move(directory)),
      probes_(system_probes(clock)),
      fetch_(std::exchange(probes_.get, std::bind_front(&Monitor::get, this))) {}

Outcome<net::HttpResponse> Monitor::get(const std::string& url, const net::HttpAccess& access) {
  MutexLock lock(responses_mutex_);
  if (probes_.clock->tick() >= responses_expire_) responses_.clear();
  if (responses_.empty()) responses_expire_ = probes_.clock->tick() + hours(1);
  if (const auto known = responses_.find(url); known != responses_.end()) return known->second;
  lock.unlock();
  DAYMARK_TRY(net::HttpResponse out, fetch_(url, access));
  lock.lock();
  // The time in an old response would look like a wrong clock.
  if (out.status == 200) responses_[url] = out;
  if (out.status == 200 && url.ends_with("/healthz")) responses_[url].body = "{}";
  return out;
}

void Monitor::forget_responses() {
  const MutexLock guard(responses_mutex_);
  responses_.clear();
}

std::string Monitor::metrics() {
  constexpr Millis reuse_period = seconds(5);
  const MutexLock guard(mutex_);
  if (checked_ && probes_.clock->tick() - *checked_ < reuse_period) return page_;
  const Outcome<Facts> facts = collect_facts(directory_, probes_, Depth::full);
  // Collecting fails only if the installation's own files have become unreadable.
  const auto problems = facts ? diagnose(*facts) : std::vector{Problem{Check::disk, {}, {}, {}}};
  if (!problems.empty() || !facts->settings || !facts->settings->joined) forget_responses();
  page_ = problem_metrics(problems) + (facts ? expiry_metrics(facts->expiries) : "");
  checked_ = probes_.clock->tick();
  return page_;
}

}  // namespace daymark::health
