#include "allocation/watch.h"

#include <chrono>
#include <functional>

#include "common/stop_flag.h"

#include "daymark/gate/cluster/quota_settings.h"

namespace daymark::cli {

namespace {

constexpr std::chrono::seconds probe_every{5};

void watch_outage(const std::stop_token& token, const std::string& home, Clock& clock) {
  StopFlag stop;
  const std::stop_callback on_stop(token, [&] { stop.set(); });
  while (!stop.sleep(probe_every))
    cluster::end_outage_if_recovered(home, clock);
}

}  // namespace

std::jthread watch_register_outage(const std::string& home, Clock& clock) {
  return std::jthread(watch_outage, home, std::ref(clock));
}

}  // namespace daymark::cli
