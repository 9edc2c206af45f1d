// Connects `daymark gate enforce` to the cluster quota service.
#pragma once

#include <functional>
#include <memory>

#include "common/home.h"

#include "daymark/gate/cluster/local_host.h"

namespace daymark::cli {

struct SiteCount {
  [[nodiscard]] static Outcome<std::unique_ptr<SiteCount>> open(Clock& clock) {
    DAYMARK_TRY(auto opened, cluster::JobCounter::open(home_folder(), "gate", clock));
    return std::make_unique<SiteCount>(SiteCount{std::move(opened)});
  }

  [[nodiscard]] std::function<Outcome<void>(const std::string&, const cluster::HostRanks&)> count()
      const {
    if (!counter->has_quota_service()) return {};
    return std::bind_front(&cluster::JobCounter::count, counter.get());
  }

  void repeat() const { counter->repeat(); }

  std::unique_ptr<cluster::JobCounter> counter;
};

}  // namespace daymark::cli
