// Finds out which GPUs this machine has, and which of them cannot be reached.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/device/pci_bus.h"
#include "daymark/device/vendors.h"

namespace daymark::installation {

/// $DAYMARK_SYSFS, or else "/sys".
[[nodiscard]] std::string sysfs_root();

/// True in a container or a Slurm job, which may have been given only some of the machine's GPUs.
[[nodiscard]] bool runs_confined();

struct GpuSources {
  std::function<std::vector<device::Vendor>()> open_vendors;
  /// Optional. The exporter is asked only if no library lists a GPU.
  std::function<Outcome<std::unique_ptr<device::Driver>>()> open_exporter = nullptr;
  std::string sysfs = sysfs_root();
  Language language = Language::english;
  bool is_confined = runs_confined();
};

struct GpuSurvey {
  std::vector<device::Identity> cards;
  /// Why the machine may have more cards than these: a GPU or a library that does not answer, or an
  /// accelerator on the PCI bus that no library lists.
  std::vector<Failure> problems;

  /// True if nothing suggests that the machine has a GPU.
  [[nodiscard]] bool is_empty() const { return cards.empty() && problems.empty(); }

  /// True if a GPU that is not among the cards is known not to be in the machine.
  [[nodiscard]] bool is_complete() const { return !cards.empty() && problems.empty(); }
};

/// Blocks for as long as the drivers do, and closes them before it returns.
[[nodiscard]] GpuSurvey survey_gpus(const GpuSources& sources);

}  // namespace daymark::installation
