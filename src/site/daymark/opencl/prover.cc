#include "daymark/opencl/prover.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "daymark/inventory/compute/errors.h"
#include "daymark/inventory/compute/timing.h"

namespace daymark::opencl {

Outcome<std::vector<Device>> choose_devices(const compute::Task& task,
                                            const std::vector<Device>& found,
                                            const std::vector<std::uint32_t>& numbers) {
  std::vector<Device> out;
  std::string names;
  for (const Device& device : found) {
    names += (names.empty() ? "" : ", ") + device.name;
    if (numbers.empty() && device.is_gpu && out.size() < task.chips) out.push_back(device);
  }
  for (const std::uint32_t number : numbers) {
    if (number < found.size()) out.push_back(found[number]);
  }
  if (out.size() != task.chips || out.size() < numbers.size()) {
    return refuse(errc::compute_size, "OpenCL",
                  fmt::format("Devices needed: {}. Devices found: {}.", task.chips,
                              names.empty() ? "-" : names));
  }
  for (const Device& device : out) {
    const auto uses = static_cast<std::uint64_t>(std::ranges::count(out, device.id, &Device::id));
    const std::uint64_t needed = uses * compute::device_bytes_needed(task);
    if (needed <= device.memory_bytes) continue;
    return refuse(errc::compute_memory, device.name,
                  fmt::format("The challenge needs {} MiB, and the device has {} MiB.",
                              needed >> 20U, device.memory_bytes >> 20U));
  }
  return out;
}

DeviceProver::DeviceProver(compute::Task task, std::vector<std::shared_ptr<Queue>> queues)
    : task_(std::move(task)), queues_(std::move(queues)) {
  for (std::uint32_t chip = 0; chip < task_.chips; ++chip)
    chips_.emplace_back(*queues_.at(chip), task_, chip);
}

Outcome<DeviceProver> DeviceProver::create(const compute::Task& task,
                                           const std::vector<Device>& devices) {
  // Without this test, a faulty driver would get an honest host's answer rejected.
  compute::Task test;
  test.side = 128;
  test.links = 3;
  compute::CpuWorker reference(test);
  const std::vector<Byte> expected = compute::print_answer(compute::answer_task(test, reference));
  std::vector<std::shared_ptr<Queue>> queues;
  for (const Device& device : devices) {
    queues.push_back(std::make_shared<Queue>(device, kernel_source()));
    DAYMARK_TRY(const compute::ComputeAnswer got, DeviceProver(test, {queues.back()}).answer());
    if (compute::print_answer(got) != expected)
      return refuse(errc::compute_device, device.name, "Its results differ from the CPU's.");
  }
  return DeviceProver(task, std::move(queues));
}

Outcome<void> DeviceProver::on_each_chip(const Step& step) {
  {
    std::vector<std::jthread> threads;
    for (std::uint32_t chip = 1; chip < task_.chips; ++chip)
      threads.emplace_back(step, chip);
    step(0);
  }
  for (const auto& queue : queues_)
    DAYMARK_CHECK(queue->status());
  return {};
}

Outcome<double> DeviceProver::seconds_of(Clock& clock, const Step& step) {
  constexpr int runs_max = 32;
  constexpr Millis enough{500};
  // The first run is not timed, because drivers compile and allocate on first use.
  DAYMARK_CHECK(on_each_chip(step));
  const TickMillis began = clock.tick();
  Millis elapsed{0};
  int runs = 0;
  for (; runs < runs_max && elapsed < enough; ++runs) {
    DAYMARK_CHECK(on_each_chip(step));
    elapsed = clock.tick() - began;
  }
  return static_cast<double>(elapsed.value) / 1000 / runs;
}

Outcome<double> DeviceProver::measure(Clock& clock) {
  const double chips = task_.chips;
  // The round reads states that are not filled yet. Its result is not used.
  const std::vector<std::pair<double, Step>> steps{
      {task_.links, [this](std::uint32_t chip) { chips_[chip].fill(0); }},
      {task_.rounds, [this](std::uint32_t chip) { chips_[chip].read(0, {}); }},
      {task_.work_probes / chips,
       [this](std::uint32_t chip) { chips_[chip].open(compute::RowPosition{}); }},
      {task_.memory_probes / chips,
       [this](std::uint32_t chip) { chips_[chip].open(compute::MemoryPick{}); }}};
  double out = 0;
  for (const auto& [count, step] : steps) {
    DAYMARK_TRY(const double each, seconds_of(clock, step));
    out += count * each;
  }
  return out;
}

Outcome<compute::ComputeAnswer> DeviceProver::answer(const compute::ProverProgress& progress) {
  compute::ComputeAnswer out;
  out.task = compute::digest_of(task_);
  std::vector<Digest>& links = out.commitments.links;
  links.resize(chips_.size() * task_.links);
  for (std::uint32_t link = 0; link < task_.links; ++link) {
    DAYMARK_CHECK(on_each_chip([&](std::uint32_t chip) {
      links[compute::index_of(task_, {chip, link, 0})] = chips_[chip].fill(link);
    }));
    if (progress) progress(chips_.size() * (link + 1));
  }
  Digest nonce = compute::first_number(task_, links);
  std::vector<Digest> roots(chips_.size());
  for (std::uint32_t round = 0; round < task_.rounds; ++round) {
    DAYMARK_CHECK(
        on_each_chip([&](std::uint32_t chip) { roots[chip] = chips_[chip].read(round, nonce); }));
    out.commitments.rounds.insert(out.commitments.rounds.end(), roots.begin(), roots.end());
    nonce = compute::next_number(nonce, roots);
    if (progress) progress(links.size() + round + 1);
  }
  const compute::Picks picks = compute::draw_picks(task_, nonce);
  out.work.resize(picks.work.size());
  out.memory.resize(picks.memory.size());
  DAYMARK_CHECK(on_each_chip([&](std::uint32_t chip) {
    for (std::size_t i = 0; i < picks.work.size(); ++i) {
      if (picks.work[i].chip == chip) out.work[i] = chips_[chip].open(picks.work[i]);
    }
    for (std::size_t i = 0; i < picks.memory.size(); ++i) {
      if (picks.memory[i].place.chip == chip) out.memory[i] = chips_[chip].open(picks.memory[i]);
    }
  }));
  return out;
}

}  // namespace daymark::opencl
