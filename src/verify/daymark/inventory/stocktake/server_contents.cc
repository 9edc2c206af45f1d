#include "daymark/inventory/stocktake/server_contents.h"

#include <algorithm>

#include "daymark/inventory/stocktake/claims.h"

namespace daymark::stocktake {

bool is_unnamed(const GpuResult& one) {
  return one.serial.empty() && one.uuid.empty() && !one.chassis.empty();
}

void ServerContents::add(const StocktakeResult& result) {
  const UnixMillis time = start_of(result);
  for (const GpuResult& one : result.accelerators) {
    const std::string& name = one.serial.empty() ? one.uuid : one.serial;
    if (name.empty() || one.is_extra) continue;
    ServerNames server;
    if (one.standing != GpuStatus::missing && one.standing != GpuStatus::refused) {
      server = {one.chassis, normal_serial(one.host)};
      if (one.stated_chassis) server.insert(one.stated_chassis->begin(), one.stated_chassis->end());
      server.erase("");
    }
    for (const std::string& alias : server)
      gpus_by_server_[alias].insert(name);
    sightings_[name][time] = &*servers_.insert(std::move(server)).first;
  }
}

bool ServerContents::was_in(const std::string& gpu, const std::string& server,
                            UnixMillis time) const {
  const auto& by_time = sightings_.at(gpu);
  auto found = by_time.upper_bound(time);
  if (found != by_time.begin()) --found;
  return found->second->contains(server);
}

std::size_t ServerContents::name_gpus(StocktakeResult& result) const {
  const UnixMillis time = start_of(result);
  const std::vector<std::string> names = gpu_names_of(result);
  std::set<std::string_view> taken(names.begin(), names.end());
  std::size_t count = 0;
  for (GpuResult& one : result.accelerators) {
    const auto known = gpus_by_server_.find(one.chassis);
    if (!is_unnamed(one) || known == gpus_by_server_.end()) continue;
    const auto name = std::ranges::find_if(known->second, [&](const std::string& gpu) {
      return !taken.contains(gpu) && was_in(gpu, one.chassis, time);
    });
    if (name == known->second.end()) continue;
    taken.insert(*name);
    one.uuid = *name;
    ++count;
  }
  return count;
}

}  // namespace daymark::stocktake
