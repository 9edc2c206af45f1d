#include "pod/watch.h"

#include <chrono>
#include <filesystem>
#include <functional>

#include "common/stop_flag.h"
#include "pod/setting.h"

namespace daymark::cli {

namespace {

constexpr std::chrono::seconds probe_every{5};

void end_outage_if_answered(const std::string& home, Clock& clock) {
  if (std::error_code none; !std::filesystem::exists(outage_file(home), none)) return;
  const std::optional<PodSetting> setting = read_pod_setting(home).value_or(std::nullopt);
  if (!setting) return;
  const Outcome<cluster::QuotaClient> client = pod_client_of(*setting);
  if (client && client->sum("")) cluster::OutageTracker(outage_file(home), clock).end();
}

void watch(const std::stop_token& token, const std::string& home, Clock& clock) {
  StopFlag stop;
  const std::stop_callback on_stop(token, [&] { stop.set(); });
  while (!stop.sleep(probe_every))
    end_outage_if_answered(home, clock);
}

}  // namespace

std::jthread watch_register_outage(const std::string& home, Clock& clock) {
  return std::jthread(watch, home, std::ref(clock));
}

}  // namespace daymark::cli
