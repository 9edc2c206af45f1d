// The device gate in the kernel: an eBPF program (device_gate.bpf.inc) that is attached to cgroups,
// and the maps that contain its permits.
//
// The gate stays in place, whether closed or open to all, after the process that opened it exits.
// The next process takes it over with its permits. Only remove_gate removes it. It needs root,
// cgroup v2 and Linux 5.10 or later. Before 6.1, the kernel must have type information (BTF).
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

inline constexpr const char* default_pins = "/sys/fs/bpf/daymark";

struct GateSettings {
  /// The cgroups to guard, including their descendants, as paths such as "user.slice" or as
  /// directories.
  std::vector<std::string> groups = {};  // NOLINT(readability-redundant-member-init)
  /// The devices to guard. They replace those of an existing gate, unless the list is empty.
  std::vector<DeviceNumber> devices = {};  // NOLINT(readability-redundant-member-init)
  /// The directory in which the program is pinned as "program". It is created if necessary, and
  /// ignored unless it is on a BPF file system.
  std::string pins = default_pins;
  /// Whether a new gate starts open to all. An existing gate keeps its state.
  bool starts_open = false;
  /// The directories of cgroups that are guarded whenever they exist.
  std::vector<std::string> optional_groups = {};
};

class KernelGate final : public DeviceGate {
 public:
  /// Attaches the gate to the cgroups, and pins it if a BPF file system is mounted. Errors:
  /// errc::bpf_refused, errc::enforce_group, errc::enforce_kernel, errc::enforce_pins.
  [[nodiscard]] static Outcome<std::unique_ptr<KernelGate>> open(const GateSettings& settings);

  ~KernelGate() override;

  [[nodiscard]] Outcome<void> permit(GroupId group, Millis life) override;
  [[nodiscard]] Outcome<void> permit_except(GroupId group, Millis life,
                                            std::span<const DeviceNumber> excluded) override;
  [[nodiscard]] Outcome<void> open_to_all(bool open) override;
  /// Only one process at a time may read the attempts.
  [[nodiscard]] Outcome<Attempts> attempts() override;

  /// Replaces the guarded devices, unless the list is empty. This is needed when a driver is loaded
  /// later and gets new device numbers.
  [[nodiscard]] Outcome<void> guard(std::span<const DeviceNumber> devices);

  /// Reattaches the gate to cgroups that have lost it, and returns their number. This happens
  /// because systemd removes an empty slice and recreates it when needed. Cgroups that do not exist
  /// at the moment are skipped.
  [[nodiscard]] Outcome<std::size_t> hold();

  /// Whether an emergency opening (open_gate_for) is in effect.
  [[nodiscard]] bool is_opened() const;

 private:
  struct Parts;

  explicit KernelGate(std::unique_ptr<Parts> parts);

  std::unique_ptr<Parts> parts_;
};

/// Pins the gate without attaching it, so that systemd can attach it to slices (packaging/systemd).
/// `groups` is ignored. Errors: errc::bpf_refused, or errc::enforce_pins if there is no BPF file
/// system.
[[nodiscard]] Outcome<void> pin_gate(const GateSettings& settings);

/// Detaches the gate from the named cgroups, or from all cgroups if none is named, and removes its
/// pin. After that, only file permissions protect the devices. Returns the directories from which
/// it was detached. Errors: errc::bpf_refused, errc::enforce_group.
[[nodiscard]] Outcome<std::vector<std::string>> remove_gate(const GateSettings& settings);

/// Lets every process open the devices for `span`, or ends such an opening if `span` is zero. The
/// opening is a permit for the root cgroup, so the kernel ends it on time. The gate is found as by
/// view_gate, and the errors are the same.
[[nodiscard]] Outcome<void> open_gate_for(const GateSettings& settings, Millis span);

/// Whether a kernel with this release, such as "5.15.0-91-generic", is older than the gate needs.
/// Such a kernel may still have backports, so the gate itself probes the kernel instead.
[[nodiscard]] bool is_old_kernel(std::string_view release);

struct Permit {
  GroupId group;
  Millis left;                              ///< The time until it expires, always positive.
  std::vector<DeviceNumber> excluded = {};  ///< The devices that it does not open, sorted.
};

struct GateSnapshot {
  bool is_open_to_all = false;
  std::vector<std::string> groups;    ///< The cgroup directories that it is attached to.
  std::vector<DeviceNumber> devices;  ///< Sorted.
  std::vector<Permit> permits;        ///< Sorted by cgroup ID.
  Millis opening{};                   ///< The remaining time of an emergency opening.
};

/// Reads the state of the gate on the named cgroups, or on any cgroup if none is named. Errors:
/// errc::enforce_no_gate, errc::enforce_group, or errc::bpf_refused if the caller is not root.
[[nodiscard]] Outcome<GateSnapshot> view_gate(const GateSettings& settings);

}  // namespace daymark::kernel
