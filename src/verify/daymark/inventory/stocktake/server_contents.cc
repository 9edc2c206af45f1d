#include "daymark/inventory/stocktake/server_contents.h"

#include <algorithm>

#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/machines.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake {

namespace {

std::map<std::string, Digest> keys_of_servers(const StocktakeResult& result) {
  std::map<std::string, Digest> out;
  if (!result.image) return out;
  for (const MachineResult& one : result.image->machines) {
    if (!one.listed.rows.empty())
      out.emplace(chassis_of(one.listed.rows.front()), one.listed.endorsement_key);
  }
  out.erase("");
  return out;
}

/// Whatever speaks against the server stays. If the image missed a listed GPU there, it could be
/// this one.
void mark_unidentified(GpuResult& one, bool is_one_absent) {
  if (!zone_basis_of(one).is_adverse() && one.reason.code != errc::stocktake_outside)
    one.location.reset();
  if (basis_of(one).shown() == 0) return;
  one.standing = GpuStatus::missing;
  one.reason.code = is_one_absent ? errc::image_gpu_absent : errc::image_gpus_differ;
}

}  // namespace

bool is_unnamed(const GpuResult& one) {
  return one.serial.empty() && one.uuid.empty() && !one.chassis.empty();
}

void ServerContents::add(const StocktakeResult& result) {
  const UnixMillis time = start_of(result);
  for (const auto& [server, key] : keys_of_servers(result)) {
    auto& first = first_names_.try_emplace(key, time, server).first->second;
    first = std::min(first, std::pair(time, server));
  }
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

std::map<std::string, std::vector<GpuResult*>> ServerContents::unnamed_by_server(
    StocktakeResult& result) const {
  const std::map<std::string, Digest> keys = keys_of_servers(result);
  std::map<std::string, std::vector<GpuResult*>> out;
  for (GpuResult& one : result.accelerators) {
    if (!is_unnamed(one)) continue;
    if (const auto key = keys.find(one.chassis); key != keys.end())
      one.chassis = first_names_.at(key->second).second;
    out[one.chassis].push_back(&one);
  }
  return out;
}

std::size_t ServerContents::name_gpus(StocktakeResult& result) const {
  const UnixMillis time = start_of(result);
  const std::vector<std::string> names = gpu_names_of(result);
  std::set<std::string_view> taken(names.begin(), names.end());
  std::size_t count = 0;
  const auto is_found = [](const GpuResult* one) { return one->standing != GpuStatus::missing; };
  for (auto& [server, gpus] : unnamed_by_server(result)) {
    if (!gpus_by_server_.contains(server)) continue;
    std::vector<std::string_view> known;
    for (const std::string& gpu : gpus_by_server_.at(server))
      if (was_in(gpu, server, time) && taken.insert(gpu).second) known.emplace_back(gpu);
    const std::size_t found = gpus.size() - std::ranges::stable_partition(gpus, is_found).size();
    const bool is_one_absent = gpus.back()->reason.code == errc::image_gpu_absent;
    for (std::size_t i = 0; i < std::min(gpus.size(), known.size()); ++i, ++count) {
      gpus[i]->uuid = known[i];
      if (found < known.size()) mark_unidentified(*gpus[i], is_one_absent);
    }
  }
  return count;
}

}  // namespace daymark::stocktake
