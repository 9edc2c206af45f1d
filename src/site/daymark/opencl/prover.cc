#include "daymark/opencl/prover.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "daymark/inventory/compute/errors.h"
#include "daymark/inventory/compute/timing.h"
#include "daymark/tlog/tree.h"

namespace daymark::opencl {

namespace {

constexpr std::uint64_t chunk_bytes = 16;
constexpr std::uint64_t digest_chunks = sizeof(Digest) / chunk_bytes;
constexpr std::uint64_t leaf_prefix = 0;  // RFC 6962
constexpr std::uint64_t node_prefix = 1;

std::vector<Digest> path_of_row(const std::vector<Digest>& tree, std::uint32_t row) {
  std::vector<Digest> out;
  for (std::size_t node = tree.size() / 2 + row; node > 1; node /= 2)
    out.push_back(tree[node ^ 1U]);
  return out;
}

/// A state has a power of two of rows, so its tags are a complete subtree of the round's tree.
tlog::Tree tree_above(const std::vector<Digest>& state_roots) {
  tlog::Tree out;
  for (const Digest& root : state_roots)
    out.append_leaf(root);
  return out;
}

}  // namespace

ChipProver::ChipProver(Queue& queue, compute::Task task, std::uint32_t chip)
    : queue_(queue),
      task_(std::move(task)),
      side_(task_.side),
      states_per_buffer_(
          std::max<std::uint64_t>(1, queue.device().buffer_bytes_max / (side_ * side_))),
      factor_(queue.allocate(side_ * side_)),
      tree_(queue.allocate(2 * side_ * task_.links * sizeof(Digest))),
      input_(queue.allocate(side_ * sizeof(Digest))),
      scratch_(queue.allocate(side_ * compute::tag_width)),
      rounds_(task_.rounds) {
  const std::uint64_t state_bytes = side_ * side_;
  states_.push_back(
      {queue.allocate(state_bytes), 0, {Digest{}, compute::start_root(task_.seed, chip)}});
  for (std::uint64_t link = 0; link < task_.links; link += states_per_buffer_) {
    const std::uint64_t count = std::min(states_per_buffer_, task_.links - link);
    const Handle buffer = queue.allocate(count * state_bytes);
    for (std::uint64_t i = 0; i < count; ++i)
      states_.push_back({buffer, i * state_bytes / chunk_bytes, {}});
  }
  std::vector<Digest> factor_seeds(side_);
  std::vector<Digest> start_seeds(side_);
  for (std::uint64_t row = 0; row < side_; ++row) {
    factor_seeds[row] = compute::factor_row_seed(task_.seed, row);
    start_seeds[row] = compute::start_row_seed(task_.seed, chip, row);
  }
  expand(factor_seeds, factor_, side_, Layout::columns);
  expand(start_seeds, states_.front().buffer, side_, Layout::rows);
}

void ChipProver::expand(std::span<const Digest> seeds, const Handle& out, std::uint64_t vectors,
                        Layout layout) {
  const std::uint64_t blocks = vectors * side_ / sizeof(Digest);
  queue_.write(input_, std::as_bytes(seeds));
  queue_.run("expand", blocks,
             {input_, blocks / seeds.size(), out, side_, layout == Layout::columns ? 1U : 0U});
}

void ChipProver::hash_nodes(std::uint64_t count) {
  constexpr std::uint64_t pair = 2 * digest_chunks;
  for (std::uint64_t width = count * side_ / 2; width >= count; width /= 2)
    queue_.run("hash", width, {node_prefix, tree_, width * pair, 1U, pair, tree_, width});
}

void ChipProver::hash_tags(const Digest& nonce, std::span<const State> states) {
  expand({&nonce, 1}, scratch_, compute::tag_width, Layout::columns);
  const std::uint64_t leaves = states.size() * side_;
  for (std::uint64_t i = 0; i < states.size(); i += states_per_buffer_) {
    const std::uint64_t rows = std::min(states_per_buffer_, states.size() - i) * side_;
    queue_.run("tag_rows", rows / 4,
               {states[i].buffer, states[i].offset, scratch_, tree_, leaves + i * side_, side_});
  }
  // A tag has the size of a digest, so its hash replaces it.
  queue_.run("hash", leaves,
             {leaf_prefix, tree_, leaves * digest_chunks, 1U, digest_chunks, tree_, leaves});
  hash_nodes(states.size());
}

compute::Row ChipProver::read_row(const State& state, std::uint32_t row) {
  queue_.run("copy_row", side_ / chunk_bytes, {state.buffer, state.offset + row, scratch_});
  return queue_.read<std::int8_t>(scratch_, 0, side_);
}

Digest ChipProver::fill(std::uint32_t link) {
  const State& before = states_[link];
  State& next = states_[link + 1];
  const std::uint64_t chunks = side_ / chunk_bytes;
  expand({&before.tree[1], 1}, scratch_, 1, Layout::rows);
  queue_.run("next_state", side_ / 4 * chunks,
             {before.buffer, before.offset, scratch_, factor_, next.buffer, next.offset, side_});
  queue_.run("hash", side_, {leaf_prefix, next.buffer, next.offset, side_, chunks, tree_, side_});
  hash_nodes(1);
  next.tree = queue_.read<Digest>(tree_, 0, 2 * side_);
  return next.tree[1];
}

Digest ChipProver::read(std::uint32_t round, const Digest& nonce) {
  hash_tags(nonce, std::span(states_).subspan(1));
  rounds_[round] = {nonce, queue_.read<Digest>(tree_, task_.links, task_.links)};
  return tree_above(rounds_[round].state_roots).head().root;
}

compute::WorkOpening ChipProver::open(const compute::RowPosition& place) {
  const State& before = states_[place.link];
  const compute::Row row = read_row(before, place.row);
  const compute::Row input = compute::masked(row, compute::expand(before.tree[1], side_));
  queue_.write(input_, std::as_bytes(std::span(input)));
  queue_.run("multiply_row", side_, {input_, factor_, scratch_});
  compute::WorkOpening out;
  out.product = queue_.read<std::int32_t>(scratch_, 0, side_);
  out.path = path_of_row(states_[place.link + 1].tree, place.row);
  if (place.link > 0) {
    out.before = row;
    out.before_path = path_of_row(before.tree, place.row);
  }
  return out;
}

compute::MemoryOpening ChipProver::open(const compute::MemoryPick& pick) {
  const compute::RowPosition& place = pick.place;
  const State& state = states_[place.link + 1];
  const Round& round = rounds_[pick.round];
  hash_tags(round.nonce, {&state, 1});
  std::vector<Digest> tag_path = path_of_row(queue_.read<Digest>(tree_, 0, 2 * side_), place.row);
  const std::vector<Digest> upper =
      tree_above(round.state_roots).inclusion_path({place.link}, {task_.links}).value();
  tag_path.insert(tag_path.end(), upper.begin(), upper.end());
  return {read_row(state, place.row), path_of_row(state.tree, place.row), std::move(tag_path)};
}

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
