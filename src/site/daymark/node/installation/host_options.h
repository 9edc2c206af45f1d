// The options of `daymark up` for the host service, which later starts remember.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// An empty value means that the option was not given.
struct HostOptions {
  std::string metrics;
  std::string exporter;
  std::string period;
  /// The peak in TFLOP/s of GPUs for which the catalogue has none.
  std::string peak = {};  // NOLINT(readability-redundant-member-init)
  /// "on" if the metrics name jobs.
  std::string job_labels = {};  // NOLINT(readability-redundant-member-init)

  friend bool operator==(const HostOptions&, const HostOptions&) = default;
};

/// Fills in the options that were not given from law/host.json. The value "off" clears an option.
/// Errors: those of read_text, errc::json_malformed.
[[nodiscard]] Outcome<HostOptions> with_saved_options(const Directory& directory,
                                                      HostOptions given);

/// Writes law/host.json if the options have changed. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> save_host_options(const Directory& directory,
                                              const HostOptions& options);

/// The arguments for `daymark service host`.
[[nodiscard]] std::vector<std::string> host_arguments(const HostOptions& options);

}  // namespace daymark::installation
