// Publishes the results of the health checks as Prometheus metrics.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/node/health/probes.h"
#include "daymark/node/health/problem.h"
#include "daymark/node/installation/directory.h"

namespace daymark::health {

/// One sample for each check. The result is part of a metrics page and has no end marker.
[[nodiscard]] std::string problem_metrics(std::span<const Problem> problems);

/// Runs the checks inside the host service, when its metrics are requested. It is thread-safe.
class Monitor {
 public:
  /// `clock` must outlive the monitor.
  Monitor(installation::Directory directory, Clock& clock);

  /// The result is reused for a few seconds, so that frequent requests don't multiply the probes.
  /// A healthy host that has joined a fleet reuses the authority's responses for an hour.
  [[nodiscard]] std::string metrics();

  /// Makes the next check ask the authority again.
  void forget_responses();

 private:
  [[nodiscard]] Outcome<net::HttpResponse> get(const std::string& url,
                                               const net::HttpAccess& access);

  installation::Directory directory_;
  Probes probes_;
  Mutex mutex_;
  std::optional<TickMillis> checked_ DAYMARK_GUARDED_BY(mutex_);
  std::string page_ DAYMARK_GUARDED_BY(mutex_);
  decltype(Probes::get) fetch_;
  Mutex responses_mutex_ DAYMARK_ACQUIRED_AFTER(mutex_);  ///< Probes run in parallel.
  std::map<std::string, net::HttpResponse> responses_ DAYMARK_GUARDED_BY(responses_mutex_);
  TickMillis responses_expire_ DAYMARK_GUARDED_BY(responses_mutex_);
};

}  // namespace daymark::health
