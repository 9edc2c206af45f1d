// The interface through which Daymark reads the accelerators of one host, whatever their vendor.
//
// The table shows which library function provides each value, without the prefix in its heading.
//
//   value       NVIDIA (nvmlDevice...)       AMD (amdsmi_get_...)   Ascend (dcmi_get_...) (d)
//   model       GetName                      gpu_asic_info          device_chip_info_v2
//   pci_id      GetPciInfo_v3                gpu_id                 device_pcie_info_v2
//   serial      GetSerial                    gpu_board_info (a)     card_elabel_v2
//   uuid        GetUUID                      gpu_device_uuid        device_die_v2
//   pci         GetPciInfo_v3                gpu_device_bdf         device_pcie_info_v2
//   firmware    GetVbiosVersion and others   gpu_vbios_info (b)     device_component_static_version
//   watts       GetPowerUsage                power_info             device_power_info
//   energy      GetTotalEnergyConsumption    energy_count           -
//   busy        GetUtilizationRates          gpu_activity           device_utilization_rate (e)
//   clock       GetClockInfo                 clock_info             device_frequency
//   tensor      GPM metric 5, since Hopper   -                      -
//   processes   Get...RunningProcesses       gpu_process_list (c)   device_resource_info
//   links       GetNvLink...                 topo_get_link_type     topo_info_by_device_id
//   domain      GetGpuFabricInfoV            xgmi_info (the hive)   device_info (the super pod)
//   protection  SystemGetConfCompute...      -                      -
//   attest      GetConfComputeGpuAttest...   -                      -
//
//   (a) Read from version 25 of amdsmi on; (b) from version 26 on; (c) not from version 25.
//   (d) An Ascend 950 is read through the corresponding dcmiv2 functions, and reports no links.
//   (e) The greatest of the rates of the AI cores, the vector cores and the whole NPU.
//
// A chip is one physical card, however many dies, partitions or MIG instances it shows. Its power
// and energy are counted once, its utilisation is that of its busiest part, and its processes are
// those of all parts. If the utilisation reads 0 but some part may be working, it is absent, which
// makes the upper bound on operations the peak.
//
// Everything except `attest` is self-reported by the host (L1 at best), because root can replace
// the library.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/device/inventory.h"
#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::device {

/// A die or a partition that the vendor's library shows as a device of its own. Earlier releases
/// enrolled each of them as a chip, under one of these identifiers.
struct Part {
  std::string serial;
  std::string uuid;
  std::string pci;
};

/// The identity of one physical card, as the host reports it. Unknown values are empty. The serial
/// number, UUID and PCI address of a card with several parts are those of the first part.
struct Identity {
  std::string vendor;
  std::string model;
  std::string serial;
  std::string pci;
  std::string driver;
  std::string firmware;  ///< Empty for Ascend, whose firmware only the inventory has.
  std::string uuid;      ///< Identifies the chip, whereas `serial` identifies its board.
  /// The PCI vendor and device ID in lower case, such as "10de:2330".
  std::string pci_id = {};  // NOLINT(readability-redundant-member-init)
  /// All dies or partitions of the card, in the library's order. Empty if the library shows the
  /// card as one device.
  std::vector<Part> parts = {};  // NOLINT(readability-redundant-member-init)
  /// Such as "/dev/davinci3". Only Ascend has them, because its kernel driver does not tell.
  std::vector<std::string> device_files = {};
};

/// The health of a chip, for dashboards. Unknown values are absent.
struct Condition {
  std::optional<double> celsius;
  std::optional<double> memory_celsius;
  std::optional<double> memory_mhz;
  std::optional<double> memory_busy;         ///< share of time in which memory was read or written
  std::optional<std::uint64_t> memory_used;  ///< bytes
  std::optional<std::uint64_t> memory_free;  ///< bytes
  std::optional<double> encoder_busy;        ///< share of time, of the engine that encodes video
  std::optional<double> decoder_busy;
  std::optional<std::uint64_t> pcie_replays;  ///< transfers repeated on the PCIe link
  /// Rows of memory that were replaced after errors that could be corrected, and that couldn't.
  std::optional<std::uint64_t> rows_remapped_corrected;
  std::optional<std::uint64_t> rows_remapped_uncorrected;
  std::optional<bool> row_remap_failed;  ///< the board has to be exchanged
};

/// A MIG device of an NVIDIA GPU: a compute instance in which processes can run.
struct MigInstance {
  unsigned index = 0;
  unsigned slices = 0;  ///< Its compute slices, of which most GPUs have seven.
  std::vector<int> processes;
};

/// A chip's own signed statement.
struct Attestation {
  /// "nvidia-spdm" and so on: says which verifier of `evidence` takes it.
  std::string kind;
  std::vector<Byte> report;
  /// PEM, leaf first.
  std::string chain;
};

/// The chips of one host, numbered from 0. Calls for one chip must not overlap. In the drivers for
/// NVIDIA, AMD and Ascend, calls for different chips may run at the same time and share no lock,
/// provided that the clock is thread-safe. Other drivers allow one thread at a time.
class Driver {
 public:
  Driver() = default;
  Driver(const Driver&) = delete;
  Driver& operator=(const Driver&) = delete;
  Driver(Driver&&) = delete;
  Driver& operator=(Driver&&) = delete;
  virtual ~Driver() = default;

  /// "nvidia", "amd", "ascend", "sim": shown beside every figure that comes from here.
  [[nodiscard]] virtual std::string_view name() const = 0;

  [[nodiscard]] virtual unsigned chips() const = 0;

  /// Errors: errc::device_number, errc::device_lost, errc::device_denied.
  [[nodiscard]] virtual Outcome<Identity> identify(unsigned chip) = 0;

  /// Reads the current counters, for usage::Accountant. `at` counts from the driver's start and
  /// never decreases. A value that the chip does not report is absent, never zero.
  /// Errors: errc::device_number, errc::device_lost, errc::device_denied, and
  /// errc::device_replay_end for recordings.
  [[nodiscard]] virtual Outcome<usage::Sample> sample(unsigned chip) = 0;

  /// Errors: those of sample.
  [[nodiscard]] virtual Outcome<Condition> condition(unsigned chip);

  /// Errors: errc::device_unsupported, and those of sample.
  [[nodiscard]] virtual Outcome<Inventory> inventory(unsigned chip);

  /// Numbers of the processes that hold the chip. Errors: errc::device_unsupported, and those of
  /// sample.
  [[nodiscard]] virtual Outcome<std::vector<int>> processes(unsigned chip);

  /// It is empty unless the chip is in MIG mode. Errors: those of sample.
  [[nodiscard]] virtual Outcome<std::vector<MigInstance>> mig_instances(unsigned chip);

  /// Evidence that answers `nonce`. Errors: errc::device_unsupported, and those above.
  [[nodiscard]] virtual Outcome<Attestation> attest(unsigned chip, const ByteArray<32>& nonce);
};

}  // namespace daymark::device
