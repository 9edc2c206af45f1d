// The accelerators that a new installation governs: those of this machine, or simulated ones.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/device/vendors.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// The detail of errc::usage_wrong from choose_chips.
inline constexpr std::string_view chips_usage =
    "--chips must be detect, simulated:N with N from 1 to 64, or replay:FILE.";

/// "detect": the accelerators of all vendors that are here, else eight simulated ones.
/// "simulated:N": N that replay the shipped recording of eight H100s. "replay:FILE": one for each
/// of the recording's chips. Errors: errc::usage_wrong, those of usage::account_file;
/// errc::device_library_refused where a vendor's driver is here and does not work.
[[nodiscard]] Outcome<std::vector<GovernedChip>> choose_chips(
    const std::string& wish, const device::VendorLibraries& libraries = {});

/// Accelerators that came into the machine since `chips` were chosen, with names of their own; none
/// for chips that are simulated. Errors: those of choose_chips.
[[nodiscard]] Outcome<std::vector<GovernedChip>> find_new_chips(
    const std::vector<GovernedChip>& chips, const device::VendorLibraries& libraries = {});

}  // namespace daymark::installation
