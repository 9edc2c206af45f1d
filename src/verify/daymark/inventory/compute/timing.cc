#include "daymark/inventory/compute/timing.h"

#include <algorithm>
#include <cmath>

#include "daymark/inventory/compute/check.h"
#include "daymark/inventory/compute/errors.h"

namespace daymark::compute {

namespace {

constexpr double tera = 1e12;
constexpr double giga = 1e9;

/// Returns the bytes that all GPUs read in one round.
double bytes_of_round(const Task& task) {
  return static_cast<double>(bytes_of_chip(task)) * task.chips;
}

/// Returns the bytes of state that one GPU can recompute per second. Each costs a row of products.
double bytes_made_again(const Task& task, const ChipSpeed& speed) {
  return speed.operations / (2.0 * task.side);
}

double honest_operations(const ChipSpeed& speed, const SpeedAssumptions& how) {
  return std::min(speed.operations * how.matrix_share, how.kernel_operations);
}

/// Returns the time for one GPU to hash a leaf of this size and an inner node for each of its rows.
double seconds_of_hashing(const Task& task, std::size_t leaf_bytes, const SpeedAssumptions& how) {
  constexpr std::size_t node_blocks = 2;
  const std::size_t blocks = leaf_bytes / 64 + 1 + node_blocks;
  return static_cast<double>(blocks) * task.side * task.links / how.hash_blocks;
}

double seconds_of_round(const Task& task, const ChipSpeed& speed, const SpeedAssumptions& how) {
  const double bytes_tagged = std::min(speed.bytes_read * how.memory_share,
                                       honest_operations(speed, how) / (2 * tag_width));
  return static_cast<double>(bytes_of_chip(task)) / bytes_tagged +
         seconds_of_hashing(task, sizeof(Tag), how);
}

}  // namespace

Outcome<ChipSpeed> speed_of(const catalog::Chip& chip) {
  // BF16 represents bytes exactly. In FP8, a byte product takes three products of half bytes.
  const double fastest = std::max(
      {chip.int8_tops.value_or(0), chip.bf16_tflops.value_or(0), chip.fp8_tflops.value_or(0) / 3});
  if (fastest == 0) return refuse(errc::compute_figures, chip.id, "int8_dense_tops");
  if (!chip.mem_gb) return refuse(errc::compute_figures, chip.id, "mem_gb");
  if (!chip.mem_gb_per_s) return refuse(errc::compute_figures, chip.id, "mem_gb_per_s");
  return ChipSpeed{fastest * tera, *chip.mem_gb * std::exp2(30), *chip.mem_gb_per_s * giga};
}

std::uint64_t device_bytes_needed(const Task& task) {
  const std::uint64_t side = task.side;
  const std::uint64_t factor_and_start = 2 * side * side;
  const std::uint64_t trees = 2 * side * task.links * sizeof(Digest);
  const std::uint64_t seeds_and_keys = side * (sizeof(Digest) + tag_width);
  return bytes_of_chip(task) + factor_and_start + trees + seeds_and_keys;
}

Task plan_task(const ChipSpeed& speed, std::uint32_t chips, double seconds) {
  return plan_task(speed, chips, seconds, free_share_assumed * speed.bytes);
}

Task plan_task(const ChipSpeed& speed, std::uint32_t chips, double seconds, double free_bytes) {
  constexpr double driver_bytes = 1U << 30U;  // Left for the driver's OpenCL context.
  Task out;
  out.chips = chips;
  out.side = 16'384;
  out.links = links_most;
  while (out.links > 1 && static_cast<double>(device_bytes_needed(out)) + driver_bytes > free_bytes)
    --out.links;
  const double round = seconds_of_round(out, speed, {});
  out.rounds = static_cast<std::uint32_t>(std::clamp(seconds / round, 1.0, double{rounds_most}));
  out.work_probes = 256;
  out.memory_probes = probes_most;
  return out;
}

double seconds_expected(const Task& task, const ChipSpeed& speed, const SpeedAssumptions& how) {
  const double fill = operations_of(task) / task.chips / honest_operations(speed, how) +
                      seconds_of_hashing(task, task.side, how);
  const double opening = (task.work_probes + task.memory_probes) / how.openings / task.chips;
  return fill + task.rounds * seconds_of_round(task, speed, how) + opening;
}

double seconds_least(const Task& task, const ChipSpeed& speed, std::uint32_t chips,
                     const SpeedAssumptions& how) {
  const double needed = bytes_of_round(task) * (1 - share_unseen(task.memory_probes));
  const double kept = std::min(needed, chips * speed.bytes);
  const double host = std::max(how.host_reads, how.host_reads_a_chip * task.chips);
  const double elsewhere = host + chips * bytes_made_again(task, speed);
  const double reading = chips == 0 ? 0 : kept / (chips * speed.bytes_read);
  // If the GPUs' own reads are the bottleneck, the host takes over some of them.
  const double together = needed / (chips * speed.bytes_read + elsewhere);
  const double missing = (needed - kept) / elsewhere;
  return task.rounds * std::max(missing, std::min(reading, together));
}

std::uint32_t chips_shown(const Task& task, const ChipSpeed& speed, double seconds,
                          const SpeedAssumptions& how) {
  std::uint32_t out = 0;
  while (out < task.chips && seconds_least(task, speed, out, how) > seconds)
    ++out;
  return out;
}

}  // namespace daymark::compute
