// The ways in which the health checks observe the machine and the network.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/catalog/device_models.h"
#include "daymark/device/pci_bus.h"
#include "daymark/device/vendors.h"
#include "daymark/governor/client.h"
#include "daymark/net/http/http_client.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/settings.h"

namespace daymark::health {

// Lists the device files of the vendors' kernel drivers, without opening them.

struct DeviceFile {
  std::string vendor;  ///< As in device::Driver::name.
  std::string path;    ///< Such as "/dev/nvidia0". Only well-known names are listed.
  unsigned mode = 0;
  std::string owner;  ///< A name, or the number if it has none.
  std::string group;
  bool is_accessible = false;  ///< This process may read and write it.
};

/// Looks in `root`/dev; `root` is empty for this machine. Render nodes count as AMD's only if
/// /dev/kfd exists. The result is ordered by path.
[[nodiscard]] std::vector<DeviceFile> list_device_files(const std::string& root);

/// How long a probe waits for a peer. Peers are queried in parallel.
inline constexpr Millis probe_timeout = seconds(3);

/// Whether a vendor's library could be opened, and whether each of its GPUs responded.
struct DriverFacts {
  std::string vendor;
  Outcome<void> opened;
  std::vector<Outcome<void>> gpus;
};

/// Whether this failure to open a library shows that the machine has GPUs of its vendor. A library
/// that is missing or refuses to start may merely be unused.
[[nodiscard]] bool implies_gpus(const Failure& failure);

/// Samples all GPUs in parallel, so that several hanging ones cost one deadline.
[[nodiscard]] std::vector<DriverFacts> probe_drivers(std::span<const device::Vendor> vendors);

/// Every function must be thread-safe.
struct Probes {
  Clock* clock = nullptr;
  std::function<Outcome<net::HttpResponse>(const std::string& url, const net::HttpAccess&)> get;
  /// Succeeds if a beacon responds at HOST:PORT.
  std::function<Outcome<void>(const std::string& address)> ping_beacon;
  std::function<governor::Transport(const std::string& socket)> governor;
  /// The bytes that can still be written to the directory. Fails if it is not writable.
  std::function<Outcome<std::uint64_t>(const std::string& directory)> free_bytes;
  /// The first port in use among the five that start at `first`.
  std::function<std::optional<std::uint16_t>(const std::string& address, std::uint16_t first)>
      used_port;
  /// The arguments of a process, each followed by a zero byte. Empty if it does not exist.
  std::function<std::string(int pid)> command_line;
  // A check that needs one of the following is skipped if the function is empty.
  std::function<std::vector<device::PciAccelerator>()> pci_bus;
  std::function<std::vector<DeviceFile>()> device_files;
  std::function<std::vector<DriverFacts>()> drivers;
  std::function<catalog::DevicePeak(const installation::GovernedChip&)> peak_of;
  /// Logs in with the context's key, and returns the token. It is empty if that fails.
  std::function<std::string(const installation::Context&)> log_in;
};

/// The real machine and network. `clock` must outlive the result. It has neither `drivers` nor
/// `peak_of`, so it never loads a vendor's library and is safe to use inside a service.
[[nodiscard]] Probes system_probes(Clock& clock);

}  // namespace daymark::health
