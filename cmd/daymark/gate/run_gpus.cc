#include "gate/run_gpus.h"

#include <algorithm>

#include "common/home.h"

#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/device/errors.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/gate/gpu_selection.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/settings.h"

namespace daymark::cli {

namespace {

/// Lists each card once.
Outcome<std::vector<gate::CandidateGpu>> installed_gpus() {
  DAYMARK_TRY(const auto home, home_context());
  std::vector<gate::CandidateGpu> out;
  if (!home) return out;
  const installation::Directory directory(home_folder());
  DAYMARK_TRY(const std::string text, read_text(directory.settings()));
  DAYMARK_TRY(const installation::Settings settings,
              about(installation::parse_settings(text), directory.settings()));
  for (const installation::ContextChip& chip : home->chips) {
    const auto found =
        std::ranges::find(settings.chips, chip.name, &installation::GovernedChip::name);
    gate::CandidateGpu gpu{chip.name, chip.governor, directory.chip(chip.name)};
    if (found != settings.chips.end() && !found->is_simulated()) {
      if (!found->part_of.empty()) continue;
      gpu.serial = found->serial;
      gpu.uuid = found->uuid;
      gpu.pci = found->pci;
    }
    for (const std::string& name : installation::extra_entries_of(settings.chips, chip.name))
      gpu.other_entries.push_back(directory.socket(name));
    out.push_back(std::move(gpu));
  }
  return out;
}

/// The names of the GPUs for which the service is waiting.
std::vector<std::string> hanging_gpus() {
  const installation::Directory directory(home_folder());
  std::vector<std::string> out;
  for (const gate::CandidateGpu& gpu : installed_gpus().value_or(std::vector<gate::CandidateGpu>()))
    if (installation::read_saved_gpu(directory, gpu.name).hangs) out.push_back(gpu.name);
  return out;
}

Outcome<governor::Status> status_at(const std::string& socket) {
  DAYMARK_TRY(governor::OwnedStatus owned,
              governor::Client(agent::socket_transport(socket)).status());
  owned.status.denial_reason = {};  // It points into `owned`.
  return owned.status;
}

}  // namespace

Outcome<std::vector<gate::CandidateGpu>> named_gpus(const GovernorAccess& access,
                                                    const std::optional<permits::JobRecord>& job) {
  Outcome<std::vector<gate::CandidateGpu>> installed = installed_gpus();
  if (!installed && access.socket.empty()) return installed;
  std::vector<gate::CandidateGpu> all =
      std::move(installed).value_or(std::vector<gate::CandidateGpu>());
  if (access.socket.empty() && access.chip.empty()) {
    std::vector<gate::CandidateGpu> out = all;
    std::erase_if(out, [&](const gate::CandidateGpu& gpu) {
      return job && !job->chips.empty() && std::ranges::count(job->chips, gpu.name) == 0;
    });
    if (!out.empty()) return out;
  }
  DAYMARK_TRY(const std::string socket, socket_of(access));
  const auto found = std::ranges::find_if(all, [&](const gate::CandidateGpu& gpu) {
    return gpu.socket == socket || std::ranges::count(gpu.other_entries, socket) != 0;
  });
  return std::vector{found == all.end() ? gate::CandidateGpu{socket, socket} : *found};
}

Outcome<std::vector<gate::CandidateGpu>> usable_gpus(std::vector<gate::CandidateGpu> gpus,
                                                     const gate::Environment& environment) {
  const std::string first = gpus.front().name;
  std::erase_if(gpus, [](const gate::CandidateGpu& gpu) { return is_absent_at(gpu.socket); });
  if (gpus.empty()) return refuse(errc::device_absent, first);
  if (std::ranges::all_of(gpus, &std::string::empty, &gate::CandidateGpu::serial)) return gpus;
  const std::vector<std::string> hanging = hanging_gpus();
  std::erase_if(gpus, [&](const auto& gpu) { return std::ranges::count(hanging, gpu.name) != 0; });
  if (gpus.empty()) return refuse(errc::device_hanging, first);
  SystemClock clock;
  std::stop_source stop;
  std::vector<device::Vendor> vendors =
      device::open_isolated_vendors(clock, {.directory = home_folder(), .stop = stop.get_token()});
  const auto devices = gate::list_devices(vendors, {hanging.size(), [&] { stop.request_stop(); }});
  return gate::allowed_gpus(std::move(gpus), devices, environment);
}

void keep_eligible(std::vector<gate::CandidateGpu>& gpus, std::uint32_t world_size,
                   std::size_t count) {
  std::vector<std::string> sockets(gpus.size());
  std::ranges::transform(gpus, sockets.begin(), &gate::CandidateGpu::socket);
  sockets = gate::eligible_governors(sockets, world_size, status_at);
  std::ranges::stable_partition(gpus, [&](const gate::CandidateGpu& gpu) {
    return std::ranges::count(sockets, gpu.socket) != 0;
  });
  // With only `count` candidates left, the job needs a limited GPU, which then gives the reason.
  gpus.resize(std::min(gpus.size(), std::max(sockets.size(), count)));
}

}  // namespace daymark::cli
