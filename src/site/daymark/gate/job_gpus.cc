#include "daymark/gate/job_gpus.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <thread>
#include <tuple>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/device/errors.h"
#include "daymark/device/matching.h"
#include "daymark/gate/card_transport.h"
#include "daymark/gate/errors.h"
#include "daymark/governor/errors.h"

namespace daymark::gate {

namespace {

/// Another GPU is not tried after these refusals. One without limits would accept any program.
constexpr std::array refusals_of_the_job{errc::gov_program, errc::gate_model_unlisted,
                                         errc::gov_job_class};

bool has_device_list(const Environment& environment) {
  return std::ranges::any_of(environment, [](const auto& entry) {
    return entry.first.ends_with("_VISIBLE_DEVICES") && entry.first != "NVIDIA_VISIBLE_DEVICES" &&
           entry.first != "ASCEND_VISIBLE_DEVICES";
  });
}

/// Returns the number of cards if the device's card is not among them.
std::size_t card_index(const std::vector<device::Identity>& cards, const VisibleDevice& device) {
  const auto key = [](const device::Identity& card) {
    return std::tie(card.vendor, card.serial, card.uuid, card.pci);
  };
  return static_cast<std::size_t>(std::ranges::find(cards, key(device.identity), key) -
                                  cards.begin());
}

std::vector<device::Identity> cards_of(const std::vector<VisibleDevice>& devices) {
  std::vector<device::Identity> out;
  for (const VisibleDevice& device : devices)
    if (card_index(out, device) == out.size()) out.push_back(device.identity);
  return out;
}

/// For each card, its first candidate, with any others as further entries.
std::vector<std::optional<CandidateGpu>> gpus_of_cards(const std::vector<CandidateGpu>& candidates,
                                                       const std::vector<device::Identity>& cards) {
  std::vector<device::EnrolledGpu> enrolled;
  enrolled.reserve(candidates.size());
  for (const CandidateGpu& gpu : candidates)
    enrolled.push_back({gpu.serial, gpu.uuid, gpu.pci});
  const std::vector<device::GpuMatch> matches = device::match_gpus(enrolled, cards);
  std::vector<std::optional<CandidateGpu>> out(cards.size());
  for (std::size_t i = 0; i < matches.size(); ++i) {
    const std::optional<std::size_t> card = matches[i].card;
    if (!card) continue;
    std::optional<CandidateGpu>& gpu = out[*card];
    if (gpu) {
      gpu->other_entries.push_back(candidates[i].socket);
    } else {
      gpu = candidates[i];
    }
  }
  return out;
}

}  // namespace

Outcome<std::vector<CandidateGpu>> allowed_gpus(std::vector<CandidateGpu> candidates,
                                                const std::vector<VisibleDevice>& devices,
                                                const Environment& environment) {
  const auto is_simulated = [](const CandidateGpu& gpu) { return gpu.serial.empty(); };
  if (std::ranges::all_of(candidates, is_simulated)) return candidates;
  const auto allowed = devices.empty() ? std::nullopt : allowed_devices(devices, environment);
  if (!allowed) {
    if (candidates.size() == 1 || !has_device_list(environment)) return candidates;
    return refuse(errc::usage_wrong, "--gpu",
                  "The environment restricts this job to a MIG instance or to GPUs that Daymark "
                  "cannot identify. Specify the job's GPU with --gpu.");
  }
  const std::vector<device::Identity> cards = cards_of(devices);
  const std::vector<std::optional<CandidateGpu>> gpus = gpus_of_cards(candidates, cards);
  std::vector<CandidateGpu> out;
  for (const VisibleDevice& device : *allowed) {
    const std::optional<CandidateGpu>& gpu = gpus[card_index(cards, device)];
    if (!gpu) continue;
    auto listed = std::ranges::find(out, gpu->name, &CandidateGpu::name);
    if (listed == out.end()) listed = out.insert(out.end(), *gpu);
    listed->devices.push_back(device);
  }
  if (!out.empty()) return out;
  return refuse(errc::device_absent, candidates.size() == 1 ? candidates.front().name : "",
                "It is hidden from this job by its cgroup, or by a variable such as "
                "CUDA_VISIBLE_DEVICES.");
}

std::optional<std::size_t> local_rank(Environment environment) {
  const auto number = [&](const char* name) {
    const std::string& text = environment[name];
    std::size_t out = 0;
    std::from_chars(text.data(), text.data() + text.size(), out);
    return out;
  };
  if (number("LOCAL_WORLD_SIZE") > 1 || number("LOCAL_RANK") > 0) return number("LOCAL_RANK");
  if (number("OMPI_COMM_WORLD_LOCAL_SIZE") > 1) return number("OMPI_COMM_WORLD_LOCAL_RANK");
  if (number("MPI_LOCALNRANKS") > 1) return number("MPI_LOCALRANKID");
  if (number("SLURM_STEP_NUM_TASKS") > number("SLURM_STEP_NUM_NODES"))
    return number("SLURM_LOCALID");
  return std::nullopt;
}

const CandidateGpu& gpu_of_rank(const std::vector<CandidateGpu>& candidates, std::size_t rank) {
  std::vector<const CandidateGpu*> by_device;
  for (const CandidateGpu& gpu : candidates)
    by_device.insert(by_device.end(), std::max<std::size_t>(gpu.devices.size(), 1), &gpu);
  return *by_device[rank % by_device.size()];
}

JobGpus::Held JobGpus::reserve(const CandidateGpu& gpu, const JobId& id) const {
  std::vector<governor::Transport> others;
  std::ranges::transform(gpu.other_entries, std::back_inserter(others), connect_);
  Held out{gpu, governor::Client(card_transport(connect_(gpu.socket), std::move(others))),
           std::nullopt};
  if (!gpu.directory.empty()) {
    // A lock file that cannot be created, as on a full disk, must not stop the job.
    Outcome<std::optional<node::GpuClaim>> claim = node::GpuClaim::take(gpu.directory);
    out.is_shared = claim && !*claim;
    if (claim) out.claim = *std::move(claim);
  }
  const Outcome<governor::OwnedStatus> status = out.governor.status();
  if (status && status->status.job != JobId{} && status->status.job != id) out.is_shared = true;
  return out;
}

Outcome<void> JobGpus::request(Held gpu, GatedJob& job) {
  Held& added = held_.emplace_back(std::move(gpu));
  Outcome<void> granted = job.add_gpu(added.gpu.name, added.governor);
  if (granted) return {};
  refusals_.push_back({added.gpu.name, granted.error()});
  held_.pop_back();
  const bool is_final = std::ranges::count(refusals_of_the_job, granted.error().error.code) != 0;
  return is_final ? granted : Outcome<void>();
}

Outcome<void> JobGpus::take(const std::vector<CandidateGpu>& candidates, std::size_t count,
                            GatedJob& job, const JobId& id) {
  if (count > candidates.size()) {
    return refuse(errc::usage_wrong, "--gpus",
                  fmt::format("The job asks for {} GPUs, but can use only {} on this host.", count,
                              candidates.size()));
  }
  std::vector<const CandidateGpu*> busy;
  for (const CandidateGpu& gpu : candidates) {
    if (held_.size() == count) break;
    Held reserved = reserve(gpu, id);
    if (reserved.is_shared) {
      busy.push_back(&gpu);
    } else {
      DAYMARK_CHECK(request(std::move(reserved), job));
    }
  }
  for (const CandidateGpu* const gpu : busy) {
    if (held_.size() < count) DAYMARK_CHECK(request(reserve(*gpu, id), job));
  }
  if (held_.size() < count) return std::unexpected(refusals_.front().why);
  return {};
}

std::vector<std::string> JobGpus::names() const {
  std::vector<std::string> out;
  out.reserve(held_.size());
  for (const Held& one : held_)
    out.push_back(one.gpu.name);
  return out;
}

std::vector<std::string> JobGpus::environment_for_job(Environment environment,
                                                      bool hides_others) const {
  std::vector<VisibleDevice> devices;
  for (const Held& one : held_)
    devices.insert(devices.end(), one.gpu.devices.begin(), one.gpu.devices.end());
  if (hides_others) show_only(std::move(devices), environment);
  environment["DAYMARK_GPUS"] = fmt::format("{}", fmt::join(names(), ","));
  std::vector<std::string> out;
  out.reserve(environment.size());
  for (const auto& [name, value] : environment)
    out.push_back(fmt::format("{}={}", name, value));
  return out;
}

std::optional<node::GpuClaim> wait_for_turn(const std::string& installation) {
  using namespace std::chrono_literals;
  const auto deadline = std::chrono::steady_clock::now() + 10s;
  while (true) {
    Outcome<std::optional<node::GpuClaim>> turn = node::GpuClaim::take(installation);
    if (!turn) return std::nullopt;
    if (*turn || std::chrono::steady_clock::now() > deadline) return *std::move(turn);
    std::this_thread::sleep_for(10ms);
  }
}

}  // namespace daymark::gate
