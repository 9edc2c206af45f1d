// Chooses the GPUs that a new installation governs: this machine's, or simulated ones.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/device/vendors.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// The detail of the errc::usage_wrong that choose_chips returns.
inline constexpr std::string_view chips_usage =
    "--gpu-source must be detect, simulated:N with N from 1 to 64, or replay:FILE.";

/// The eight GPUs that are simulated on a machine without any.
[[nodiscard]] std::vector<GovernedChip> fallback_chips();

/// `choice` is one of:
///   detect        the GPUs of all vendors in this machine, or fallback_chips() if it has none
///   simulated:N   N GPUs that replay the bundled recording of eight H100s
///   replay:FILE   one simulated GPU for each GPU in the recording
/// The libraries are called in this process, without a deadline. Errors: errc::usage_wrong, those
/// of usage::account_file, and the first problem of survey_gpus if it finds no GPU.
[[nodiscard]] Outcome<std::vector<GovernedChip>> choose_chips(
    const std::string& choice, const device::VendorLibraries& libraries = {});

/// Returns the GPUs that were added to the machine since `chips` were chosen, with unused names.
/// Returns none for a simulated installation. Errors: those of choose_chips.
[[nodiscard]] Outcome<std::vector<GovernedChip>> find_new_chips(
    const std::vector<GovernedChip>& chips, const device::VendorLibraries& libraries = {});

}  // namespace daymark::installation
