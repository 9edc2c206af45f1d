// The device gate in the kernel: a program on control groups, with its permits beside it.
//
// It outlives whoever opened it, closed or open to all, and whoever opens it next takes it over
// with its permits. Only remove_gate takes it away. Linux 6.1 or later, root, control groups of
// version 2.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

inline constexpr const char* default_pins = "/sys/fs/bpf/daymark";

struct GateSettings {
  /// The groups to guard, each with all below it, as find_group understands them.
  std::vector<std::string> groups = {};  // NOLINT(readability-redundant-member-init)
  /// Take the place of those that were guarded so far; where none are named these stay.
  std::vector<DeviceNumber> devices = {};  // NOLINT(readability-redundant-member-init)
  /// A folder for the program's pin ("program") where a bpffs is mounted, made where it is missing.
  std::string pins = default_pins;
  /// How a gate begins that was not there yet. An older one stays as it is.
  bool starts_open = false;
};

class KernelGate final : public DeviceGate {
 public:
  /// Puts the gate on the groups, and pins it where there is a bpffs. Errors: errc::bpf_refused,
  /// errc::enforce_group, errc::enforce_pins.
  [[nodiscard]] static Outcome<std::unique_ptr<KernelGate>> open(const GateSettings& settings);

  ~KernelGate() override;

  [[nodiscard]] Outcome<void> permit(GroupId group, Millis life) override;
  [[nodiscard]] Outcome<void> open_to_all(bool open) override;
  /// For one process at a time.
  [[nodiscard]] Outcome<Attempts> attempts() override;

  /// Replaces the guarded devices, unless there are none: a driver that is loaded later brings new
  /// numbers.
  [[nodiscard]] Outcome<void> guard(std::span<const DeviceNumber> devices);

  /// Puts the gate back on groups that are without it: systemd removes an emptied slice, and makes
  /// it anew when it is needed. Returns how many there were; those that are gone don't count.
  [[nodiscard]] Outcome<std::size_t> hold();

 private:
  struct Parts;

  explicit KernelGate(std::unique_ptr<Parts> parts);

  std::unique_ptr<Parts> parts_;
};

/// Only pins the gate, for systemd to put it on slices (packaging/systemd). `groups` are left
/// alone. Errors: errc::bpf_refused; errc::enforce_pins where no bpffs is.
[[nodiscard]] Outcome<void> pin_gate(const GateSettings& settings);

/// Takes the gate off the groups that are named, or off all of the machine, and its pin away:
/// whoever may open the files opens the devices. Returns the folders that it was on. Errors:
/// errc::bpf_refused, errc::enforce_group.
[[nodiscard]] Outcome<std::vector<std::string>> remove_gate(const GateSettings& settings);

struct Permit {
  GroupId group;
  Millis left;  ///< more than nothing
};

struct GateSnapshot {
  bool is_open_to_all = false;
  std::vector<std::string> groups;    ///< folders that it is on, whoever put it there
  std::vector<DeviceNumber> devices;  ///< sorted
  std::vector<Permit> permits;        ///< by group
};

/// Looks at the gate on the groups that are named, or on any of the machine, and changes nothing.
/// Errors: errc::enforce_no_gate, errc::enforce_group; errc::bpf_refused for others than root.
[[nodiscard]] Outcome<GateSnapshot> view_gate(const GateSettings& settings);

}  // namespace daymark::kernel
