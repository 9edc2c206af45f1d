// The file that `daymark doctor --report` writes.
//
// It is built from a fixed list of fields, which hold numbers, names that Daymark defines, models
// and versions. No message of a driver, a tool or a check is copied into it, and a model or version
// that contains an identifier is replaced by "[withheld]".
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/catalog/device_models.h"
#include "daymark/device/pci_bus.h"
#include "daymark/device/vendors.h"
#include "daymark/node/health/probes.h"
#include "daymark/node/health/problem.h"
#include "daymark/node/health/report/comparison.h"
#include "daymark/node/health/report/vendor_tool.h"

namespace daymark::health {

/// Describes the operating system. Values that cannot be read are empty.
struct SystemInfo {
  std::string distribution;          ///< ID in os-release(5).
  std::string distribution_version;  ///< VERSION_ID.
  std::string kernel;
  std::string architecture;
  std::string glibc;
  bool has_cgroup_v1 = false;
  bool has_cgroup_v2 = false;
};

/// The files are read below `root`, which is empty for this machine.
[[nodiscard]] SystemInfo read_system_info(const std::string& root);

// The survey reads every GPU through its vendor's library and through the vendor's tool. Its
// results contain serial numbers, and bug_report_json selects what may be published.

/// All calls of one function of device::Driver for one GPU.
struct DriverCalls {
  std::string_view function;
  Millis longest;
  std::optional<Failure> failure;  ///< The first one.
};

struct SurveyedGpu {
  OwnCard card;
  std::optional<catalog::DevicePeak> peak;  ///< None if the GPU could not be identified.
  std::set<std::string_view> available;     ///< The names of the readings that the driver gave.
  std::vector<DriverCalls> calls;

  /// The first failure, other than for a function that the GPU does not support.
  [[nodiscard]] const Failure* failure() const;
};

struct VendorSurvey {
  std::string vendor;
  std::optional<Failure> library_failure;
  std::vector<SurveyedGpu> gpus;
  std::optional<ToolResult>
      tool;  ///< None if the driver is released, so that the tool did not run.
  Comparison comparison;
  unsigned rounds = 0;  ///< How often the tool ran.

  /// Like Comparison::result, but never `same` if the tool or a call to the driver failed.
  [[nodiscard]] Agreement result() const;
};

struct SurveyProbes {
  Clock* clock = nullptr;  ///< It must be thread-safe.
  std::function<void(Millis)> sleep;
  std::function<ToolResult(std::string_view vendor)> run_tool;
  std::function<catalog::DevicePeak(const device::Identity&)> peak_of;
};

/// A load that changes quickly can make correct readings differ. The comparison is therefore made
/// up to this many times, and a reading differs only if it never agrees.
inline constexpr unsigned comparison_rounds_max = 3;

/// Queries the vendor's GPUs in parallel, so that several hanging ones cost one deadline.
[[nodiscard]] VendorSurvey survey_vendor(const device::Vendor& vendor, const SurveyProbes& probes);

struct BugReport {
  std::string version;  ///< Daymark's.
  UnixMillis time;
  SystemInfo system;
  /// The names of this host and user. They serve only to be kept out of the report.
  std::vector<std::string> private_names;
  std::vector<device::PciAccelerator> pci_bus;
  std::vector<DeviceFile> device_files;
  std::vector<VendorSurvey> vendors;
  /// The results of the health checks, or none if there is no installation.
  std::optional<Outcome<std::vector<Problem>>> checks;

  /// Whether the PCI bus, the library or the tool shows GPUs of this vendor.
  [[nodiscard]] bool has_gpus_of(const VendorSurvey& vendor) const;

  /// It is `same` only if there are GPUs, and the result of each of their vendors is `same`.
  [[nodiscard]] Agreement result() const;
};

[[nodiscard]] nlohmann::ordered_json bug_report_json(const BugReport& report);

/// Succeeds if nothing exists at `path`, or an earlier report. Errors: errc::file_exists.
[[nodiscard]] Outcome<void> check_report_path(const std::string& path);

/// Errors: those of check_report_path; errc::file_not_written.
[[nodiscard]] Outcome<void> write_bug_report(const std::string& path, const BugReport& report);

}  // namespace daymark::health
