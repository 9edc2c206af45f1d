#include "daymark/inventory/stocktake/server_contents.h"

#include <algorithm>
#include <deque>
#include <tuple>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/machines.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake {

namespace {

std::span<const MachineResult> machines_in(const StocktakeResult& result) {
  return result.image ? result.image->machines : std::span<const MachineResult>();
}

std::set<std::string> names_of_machine(const MachineResult& machine) {
  std::set<std::string> out{normal_serial(machine.listed.name),
                            to_hex(machine.listed.endorsement_key)};
  for (const std::string& row : machine.listed.rows)
    out.emplace(chassis_of(row));
  out.erase("");
  return out;
}

/// Returns for each GPU the machine that reported it or, if none did, the one that it is listed in.
std::vector<const MachineResult*> machine_of_each(const StocktakeResult& result) {
  std::vector<const MachineResult*> out(result.accelerators.size());
  for (const MachineResult& machine : machines_in(result)) {
    for (const std::size_t gpu : machine.gpu_indices) {
      if (out[gpu] == nullptr || result.accelerators[gpu].timing == machine.timing)
        out[gpu] = &machine;
    }
  }
  return out;
}

bool share_a_name(const std::set<std::string>& few, const std::set<std::string>& others) {
  return std::ranges::any_of(few, [&](const std::string& name) { return others.contains(name); });
}

bool was_missed_by_image(const GpuResult& one) {
  return one.reason.code == errc::image_gpu_absent;
}

/// Marks the GPU as missing, but keeps an adverse location of its server. If the audit image found
/// a listed GPU absent there, it could be this one.
void mark_unidentified(GpuResult& one, bool is_one_absent) {
  if (!zone_basis_of(one).is_adverse() && one.reason.code != errc::stocktake_outside)
    one.location.reset();
  if (basis_of(one).shown() == 0) return;
  one.standing = GpuStatus::missing;
  one.reason.code = is_one_absent ? errc::image_gpu_absent : errc::image_gpus_differ;
}

}  // namespace

/// Names the GPUs of one result.
class ServerContents::Matcher {
 public:
  Matcher(ServerContents& contents, StocktakeResult& result) : contents_(contents) {
    pair_surplus_with_absent(result);
    group_by_server(result);
  }

  ServerMatches run() && {
    for (auto& [key, server] : servers_) {
      find_candidates(server);
      const std::size_t residents = server.residents.size();
      const std::size_t expected = residents + server.newcomers.size();
      assign(server, server.residents, server.found >= residents);
      assign(server, server.newcomers, server.found >= expected);
    }
    std::deque<std::string> left_over;
    for (auto& [key, server] : servers_) {
      assign(server, server.possible, false);
      if (!server.is_audited) continue;
      left_over.insert(left_over.end(), server.residents.begin(), server.residents.end());
      left_over.insert(left_over.end(), server.newcomers.begin(), server.newcomers.end());
    }
    for (auto& [key, server] : servers_) {
      if (server.is_audited) assign(server, left_over, false);
      assign_placeholders(server);
    }
    for (const auto& [key, server] : servers_)
      if (server.is_audited) note_departures(server);
    for (const auto& [surplus, absent] : moves_)
      surplus->uuid = absent->uuid;
    return std::move(out_);
  }

 private:
  struct Server {
    ServerNames names;
    UnixMillis time;
    bool is_audited = false;  ///< True if the audit image listed all its GPUs.
    bool is_one_absent = false;
    std::deque<GpuResult*> unnamed;     ///< Missing GPUs come last.
    std::size_t found = 0;              ///< How many GPUs it counted without naming them.
    std::deque<std::string> residents;  ///< Last seen here.
    std::deque<std::string> newcomers;  ///< Not seen yet, and first seen here.
    std::deque<std::string> possible;   ///< Missing since they were here, or next seen here.
  };

  /// One GPU too many in one server and one too few in another count as one GPU, which differs.
  void pair_surplus_with_absent(StocktakeResult& result) {
    std::vector<const GpuResult*> absent;
    for (const GpuResult& one : result.accelerators)
      if (is_unnamed(one) && was_missed_by_image(one)) absent.push_back(&one);
    for (GpuResult& one : result.accelerators) {
      if (absent.empty() || !is_unnamed(one) || one.standing != GpuStatus::unexpected) continue;
      one.is_extra = true;
      one.location.reset();
      moves_[&one] = absent.back();
      absent.pop_back();
    }
  }

  void group_by_server(StocktakeResult& result) {
    const UnixMillis start = start_of(result);
    for (const MachineResult& machine : machines_in(result)) {
      Server& server = servers_[to_hex(machine.listed.endorsement_key)];
      server.names = contents_.names_by_key_[machine.listed.endorsement_key];
      server.time = std::max(server.time, machine.host.time.value_or(start));
      server.is_audited |= machine.timing != nullptr;
    }
    const std::vector<const MachineResult*> machines = machine_of_each(result);
    for (std::size_t i = 0; i < machines.size(); ++i) {
      GpuResult& one = result.accelerators[i];
      taken_.insert(one.serial.empty() ? one.uuid : one.serial);
      if (!is_unnamed(one) || moves_.contains(&one)) continue;
      Server& server =
          servers_[machines[i] == nullptr ? one.chassis
                                          : to_hex(machines[i]->listed.endorsement_key)];
      server.names.insert(one.chassis);
      server.time = std::max(server.time, start);
      server.is_one_absent |= was_missed_by_image(one);
      const bool is_found = one.standing != GpuStatus::missing;
      const std::size_t position = is_found ? server.found++ : server.unnamed.size();
      server.unnamed.insert(server.unnamed.begin() + static_cast<std::ptrdiff_t>(position), &one);
    }
  }

  /// Returns the GPU's last server up to `time` and its next one. Either may be null.
  [[nodiscard]] std::pair<const ServerNames*, const ServerNames*> servers_around(
      const std::string& gpu, UnixMillis time) const {
    const ServerNames* last = nullptr;
    for (const auto& [then, seen] : contents_.sightings_[gpu]) {
      // A host name that no list has could belong to any of the listed servers.
      if (seen.has_only_host_name && !share_a_name(*seen.server, contents_.listed_names_)) continue;
      if (then > time) return {last, seen.server};
      last = seen.server;
    }
    return {last, nullptr};
  }

  void find_candidates(Server& server) const {
    // Placeholders come last and in numerical order, so the highest is the first to be missing.
    std::set<std::tuple<bool, std::size_t, std::string>> known;
    for (const std::string& name : server.names) {
      for (const std::string& gpu : contents_.gpus_by_server_[name]) {
        if (!taken_.contains(gpu))
          known.emplace(contents_.placeholders_.contains(gpu), gpu.size(), gpu);
      }
    }
    const auto is_here = [&](const ServerNames* names) {
      return names != nullptr && share_a_name(*names, server.names);
    };
    for (const auto& [is_placeholder, length, gpu] : known) {
      const auto [last, next] = servers_around(gpu, server.time);
      if (is_here(last)) {
        server.residents.push_back(gpu);
      } else if (last == nullptr && is_here(next)) {
        server.newcomers.push_back(gpu);
      } else if (last == nullptr || last->empty() || is_here(next)) {
        server.possible.push_back(gpu);
      }
    }
  }

  /// Takes names from the front of `names` for as long as the server has unnamed GPUs.
  void assign(Server& server, std::deque<std::string>& names, bool is_identified) {
    for (; !names.empty() && !server.unnamed.empty(); names.pop_front()) {
      if (!taken_.insert(names.front()).second) continue;
      GpuResult& one = *server.unnamed.front();
      server.unnamed.pop_front();
      one.uuid = names.front();
      if (contents_.placeholders_.contains(one.uuid)) {
        contents_.record(one.uuid, server.time, server.names);
      } else {
        ++out_.named;
        if (!is_identified) mark_unidentified(one, server.is_one_absent);
      }
    }
  }

  void assign_placeholders(Server& server) {
    std::deque<std::string> names;
    for (std::size_t number = 1; names.size() < server.unnamed.size(); ++number) {
      std::string name = fmt::format("{}#{}", server.unnamed.front()->chassis, number);
      if (!taken_.contains(name) && contents_.placeholders_.insert(name).second)
        names.push_back(std::move(name));
    }
    assign(server, names, true);
  }

  void note_departures(const Server& server) {
    for (const std::string& gpu : server.residents) {
      const Sighting& last = std::prev(contents_.sightings_[gpu].upper_bound(server.time))->second;
      if (taken_.contains(gpu) || !share_a_name(*last.server, server.names)) continue;
      out_.departed[gpu] = server.time;
      // A count does not show which serial number has left.
      if (server.found == 0 || contents_.placeholders_.contains(gpu))
        contents_.record(gpu, server.time, {});
    }
  }

  ServerContents& contents_;
  std::map<std::string, Server> servers_;  ///< By endorsement key, or else by chassis serial.
  std::map<GpuResult*, const GpuResult*> moves_;  ///< From a surplus GPU to an absent one.
  std::set<std::string> taken_;
  ServerMatches out_;
};

bool is_unnamed(const GpuResult& one) {
  return one.serial.empty() && one.uuid.empty() && !one.chassis.empty();
}

void add_departures(const ServerMatches& matches, const std::string& file,
                    evidence::DeviceHistory& history) {
  for (const auto& [gpu, time] : matches.departed) {
    for (const auto claim : {evidence::DeviceClaim::identity, evidence::DeviceClaim::place})
      history.add(gpu, {claim, file, evidence::Basis::not_shown(), time, false});
  }
}

void ServerContents::record(const std::string& gpu, UnixMillis time, ServerNames server,
                            bool has_only_host_name) {
  server.erase("");
  for (const std::string& name : server)
    gpus_by_server_[name].insert(gpu);
  sightings_[gpu][time] = {&*servers_.insert(std::move(server)).first, has_only_host_name};
}

void ServerContents::add(const StocktakeResult& result) {
  for (const MachineResult& machine : machines_in(result))
    names_by_key_[machine.listed.endorsement_key].merge(names_of_machine(machine));
  const UnixMillis start = start_of(result);
  const std::vector<const MachineResult*> machines = machine_of_each(result);
  for (std::size_t i = 0; i < machines.size(); ++i) {
    const GpuResult& one = result.accelerators[i];
    ServerNames server = machines[i] == nullptr ? ServerNames() : names_of_machine(*machines[i]);
    if (!one.chassis.empty()) server.insert(one.chassis);
    listed_names_.insert(server.begin(), server.end());
    add_gpu(one, one.time.value == 0 ? start : one.time, std::move(server));
  }
}

void ServerContents::add_gpu(const GpuResult& one, UnixMillis time, ServerNames server) {
  const std::string& gpu = one.serial.empty() ? one.uuid : one.serial;
  if (gpu.empty() || one.is_extra) return;
  if (one.standing == GpuStatus::missing || one.standing == GpuStatus::refused) {
    for (const std::string& name : server)
      gpus_by_server_[name].insert(gpu);
    // A listed server without a valid answer says nothing about its contents.
    if (server.empty() || was_missed_by_image(one)) record(gpu, time, {});
    return;
  }
  if (one.stated_chassis) server.insert(one.stated_chassis->begin(), one.stated_chassis->end());
  server.erase("");
  const bool has_only_host_name = server.empty() && !one.is_from_cloud;
  server.insert(normal_serial(one.host));
  record(gpu, time, std::move(server), has_only_host_name);
}

ServerMatches ServerContents::name_gpus(StocktakeResult& result) {
  return Matcher(*this, result).run();
}

}  // namespace daymark::stocktake
