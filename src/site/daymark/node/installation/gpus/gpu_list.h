// Tracks which of an installation's GPUs are pending, and which have been retired.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/device/matching.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// Records why `daymark up` did not enrol the GPU. From then on, the host service requests its
/// enrolment from the parties. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> mark_pending(const Directory& directory, std::string_view gpu_name,
                                         const std::string& reason);

void clear_pending(const Directory& directory, std::string_view gpu_name);

/// The recorded reason as one line that is safe to print, or an empty string if there is none.
[[nodiscard]] std::string pending_reason(const Directory& directory, std::string_view gpu_name);

/// What a GPU's agent last saved. The strings are empty if it has saved nothing.
struct SavedGpu {
  std::string id;
  std::string state;  ///< As `daymark status --json` prints it.
  bool absent = false;
  bool hangs = false;  ///< Whether a call to its driver is overdue.
};

[[nodiscard]] SavedGpu read_saved_gpu(const Directory& directory, std::string_view gpu_name);

/// True if the GPU was released from the fleet, and is either no longer in the machine or an extra
/// entry of a card. A retired GPU is left out of client/context.json and the metrics. Its files
/// stay and its governor still responds, so that its usage can be reported.
[[nodiscard]] bool is_retired(const Directory& directory, std::string_view gpu_name);

/// The GPUs as device::match_gpus takes them, in the same order. Simulated ones match no card.
[[nodiscard]] std::vector<device::EnrolledGpu> enrolled_gpus(
    const Directory& directory, const std::vector<GovernedChip>& chips);

/// The names of the other entries of the card that this GPU meters (GovernedChip::part_of).
[[nodiscard]] std::vector<std::string> extra_entries_of(const std::vector<GovernedChip>& chips,
                                                        std::string_view gpu_name);

/// How many dies or partitions an entry stands for. An extra entry stands for one, and the entry
/// that meters a card for those that have no entry in the context.
[[nodiscard]] std::size_t devices_of_entry(const Settings& settings, const Context& context,
                                           std::string_view gpu_name);

/// The entry for client/context.json, with the chip ID that the agent saved.
[[nodiscard]] ContextChip saved_context_chip(const Directory& directory, const GovernedChip& chip);

/// Returns none if the settings cannot be read.
[[nodiscard]] std::vector<ContextChip> retired_gpus(const Directory& directory);

}  // namespace daymark::installation
