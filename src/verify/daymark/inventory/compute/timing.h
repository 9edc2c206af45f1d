// Estimates from the catalogue's specifications how long a compute challenge takes, and how many
// GPUs a given response time demonstrates.
//
// Memory capacity is what distinguishes N GPUs from fewer. Fewer GPUs can't keep everything that a
// round reads, so the rest must come from host memory or be recomputed, and both are slower. Every
// value that would help a cheating host is taken at its peak. See docs/spec/compute.md.
#pragma once

#include <cstdint>

#include "daymark/catalog/catalog.h"
#include "daymark/inventory/compute/task.h"

namespace daymark::compute {

/// The specifications of one GPU, from the catalogue.
struct ChipSpeed {
  double operations = 0;  ///< Byte operations per second, on its fastest unit.
  double bytes = 0;       ///< Memory size. A gigabyte in the catalogue is 2^30 bytes.
  double bytes_read = 0;  ///< Memory bandwidth, in bytes per second.
};

/// Errors: errc::compute_figures, with the name of the missing specification.
[[nodiscard]] Outcome<ChipSpeed> speed_of(const catalog::Chip& chip);

/// Assumptions about provers and hosts. They have not been measured with this challenge.
struct SpeedAssumptions {
  double matrix_share = 0.5;  ///< The largest share of peak speed that an honest prover reaches.
  double memory_share = 0.8;
  /// The memory bandwidth of the host's CPUs, in bytes per second. The default is for two CPUs with
  /// 12 channels at 8800 MT/s. With many GPUs, the value per GPU applies if its total is larger.
  double host_reads = 1.7e12;
  double host_reads_a_chip = 2.8e11;
  /// The OpenCL kernels use no tensor cores, and the catalogue has no speeds for the other units.
  /// These rates per second are therefore the same for all models.
  double kernel_operations = 4e13;
  double hash_blocks = 5e9;  ///< SHA-256 blocks of 64 bytes.
  double openings = 500;
};

/// Returns the memory that the OpenCL prover allocates on each GPU.
[[nodiscard]] std::uint64_t device_bytes_needed(const Task& task);

/// The share of the catalogue's memory size that is assumed to be free on an idle GPU.
inline constexpr double free_share_assumed = 0.93;

/// Plans a challenge that fills `free_bytes` on each GPU, which should be at least 2 GiB, and whose
/// rounds take about `seconds` including the hashing. The caller sets the seed.
[[nodiscard]] Task plan_task(const ChipSpeed& speed, std::uint32_t chips, double seconds,
                             double free_bytes);
/// Plans with free_share_assumed.
[[nodiscard]] Task plan_task(const ChipSpeed& speed, std::uint32_t chips, double seconds);

/// Returns the time that the claimed GPUs are expected to need with the OpenCL prover.
[[nodiscard]] double seconds_expected(const Task& task, const ChipSpeed& speed,
                                      const SpeedAssumptions& how = {});

/// Returns the least time that `chips` GPUs need if their host helps as much as it can, and if they
/// skip as much as the probes may miss.
[[nodiscard]] double seconds_least(const Task& task, const ChipSpeed& speed, std::uint32_t chips,
                                   const SpeedAssumptions& how = {});

/// Returns the smallest number of GPUs that could have answered within `seconds`, up to the claimed
/// number.
[[nodiscard]] std::uint32_t chips_shown(const Task& task, const ChipSpeed& speed, double seconds,
                                        const SpeedAssumptions& how = {});

}  // namespace daymark::compute
