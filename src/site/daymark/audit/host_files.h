// Reads a host's hardware and security settings from /sys, /proc and /dev.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace daymark::audit {

/// An NVIDIA display or 3D controller on the PCI bus, whichever driver it uses.
struct PciAccelerator {
  std::string address;
  std::string device_id;  ///< Such as "0x2329".
  bool iommu = false;     ///< True if it belongs to an IOMMU group.
};

enum class Switch { off, on, unknown };

struct HostFiles {
  std::vector<PciAccelerator> accelerators;
  std::string driver;  ///< The version of NVIDIA's kernel module; empty if it is not loaded.
  Switch secure_boot = Switch::unknown;
  Switch setup_mode = Switch::unknown;  ///< If on, the Secure Boot keys can be replaced.
  bool efi = false;
  std::size_t iommu_groups = 0;
  bool tpm_shown = false;   ///< The kernel lists a TPM, even if its version is unknown.
  std::string tpm_version;  ///< "1" or "2"; empty if there is no TPM or the version is unknown.
  /// The PCR banks, such as "sha256". Empty before Linux 5.12.
  std::vector<std::string> tpm_banks;
  bool tpm_device = false;  ///< True if /dev/tpmrm0 exists.
  /// Why the boot event log is unusable ("absent", "unreadable" or an error name); empty if it is
  /// valid.
  std::string event_log = "absent";
  std::string lockdown;             ///< "none", "integrity" or "confidentiality"; empty if unknown.
  std::optional<int> ptrace_scope;  ///< The setting of the Yama security module.
  std::optional<int> sysrq;
  std::optional<int> kexec_disabled;
  std::string kernel;
  std::string triton;  ///< The installed version of Triton Inference Server.
};

/// `root` is prepended to every path. Values that cannot be read are reported as unknown.
[[nodiscard]] HostFiles read_host_files(const std::string& root);

}  // namespace daymark::audit
