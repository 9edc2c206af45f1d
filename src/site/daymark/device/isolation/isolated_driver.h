// Drivers that call the vendor's library in a child process, with a deadline for every call.
//
// A vendor's library can block for ever, crash, or keep the kernel driver busy until its process
// exits. The program therefore starts itself again, once for each vendor (driver_process.h).
#pragma once

#include <atomic>
#include <memory>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/time.h"
#include "daymark/device/vendors.h"

namespace daymark::device {

// NOLINTBEGIN(readability-redundant-member-init): they allow designated initialisers to omit fields
struct Isolation {
  /// The installation whose `gpu release-driver` applies (driver_release.h). It may be empty.
  std::string directory = {};
  VendorLibraries libraries = {};
  /// Without persistence mode, NVML takes several seconds for each GPU to initialise.
  Millis open_deadline = seconds(60);
  Millis call_deadline = seconds(10);
  /// The program to start. The default is this one, whose main() must call run_driver_process().
  std::string program = {};
  /// A stop request makes the current and all later calls fail at once.
  std::stop_token stop = {};
  /// Counts the processes that were killed but have not exited. Copies share it, and refuse to
  /// start further processes while there are several.
  std::shared_ptr<std::atomic<int>> stuck = std::make_shared<std::atomic<int>>();
};

// NOLINTEND(readability-redundant-member-init)

/// Opens the library of "nvidia", "amd" or "ascend" in a child process, which ends with the driver.
/// The driver is thread-safe. Its calls can also fail with errc::device_hanging and
/// errc::device_process_failed. While a call for a GPU is overdue, further calls for that GPU fail
/// at once. Errors: those of Vendor::driver, these two, and errc::device_released.
[[nodiscard]] Outcome<std::unique_ptr<Driver>> open_isolated(std::string_view vendor, Clock& clock,
                                                             const Isolation& isolation);

/// Like open_vendors, with open_isolated for all vendors at the same time.
[[nodiscard]] std::vector<Vendor> open_isolated_vendors(Clock& clock, const Isolation& isolation);

}  // namespace daymark::device
