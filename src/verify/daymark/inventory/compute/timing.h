// How long a compute challenge takes, by the catalogue's figures, and how many chips an answer
// shows that came within some time.
//
// What separates N chips from fewer is their memory. Fewer hold less of what each round reads; the
// rest comes from the host's own memory, or is computed again, and both are slower. All figures
// that help a cheat are taken at their peak. docs/spec/inventory.md.
#pragma once

#include <cstdint>

#include "daymark/catalog/catalog.h"
#include "daymark/inventory/compute/task.h"

namespace daymark::compute {

/// One chip, by the catalogue.
struct ChipSpeed {
  double operations = 0;  ///< a second, on bytes, by whatever of its units is fastest
  double bytes = 0;       ///< of memory; a gigabyte of the catalogue is 2^30
  double bytes_read = 0;  ///< a second
};

/// Errors: errc::compute_figures with what is missing.
[[nodiscard]] Outcome<ChipSpeed> speed_of(const catalog::Chip& chip);

/// What is said of programs and hosts; nobody measured it with this challenge.
struct SpeedAssumptions {
  double matrix_share = 0.5;  ///< of the peak, that an honest program reaches
  double memory_share = 0.8;
  /// What the host's processors read from their own memory, bytes a second: two with 12 channels of
  /// 8800 MT/s; and for each chip, where there are many.
  double host_reads = 1.7e12;
  double host_reads_a_chip = 2.8e11;
};

/// A challenge for `chips` of this speed: 96 % of their memory, read for about `seconds`. The seed
/// is left to the caller.
[[nodiscard]] Task plan_task(const ChipSpeed& speed, std::uint32_t chips, double seconds);

/// What the stated chips need.
[[nodiscard]] double seconds_expected(const Task& task, const ChipSpeed& speed,
                                      const SpeedAssumptions& how = {});

/// What `chips` of them need at least, with all that their host can do, and with as much left out
/// as the probes may miss.
[[nodiscard]] double seconds_least(const Task& task, const ChipSpeed& speed, std::uint32_t chips,
                                   const SpeedAssumptions& how = {});

/// The smallest number of chips that could have answered within `seconds`; at most those stated.
[[nodiscard]] std::uint32_t chips_shown(const Task& task, const ChipSpeed& speed, double seconds,
                                        const SpeedAssumptions& how = {});

}  // namespace daymark::compute
