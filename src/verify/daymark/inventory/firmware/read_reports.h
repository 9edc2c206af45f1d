// Verifies stocktake records and NVIDIA evidence files, and collects their measurements.
#pragma once

#include <string>
#include <vector>

#include "daymark/inventory/firmware/comparison.h"

namespace daymark::measurements {

/// A GPU, or an item of an evidence file, that has no verified measurements.
struct Skipped {
  std::string name;
  Errc reason{};
  bool is_counted = true;  ///< False if another entry or a report stands for the same GPU.
};

struct Inputs {
  std::vector<Report> reports;
  std::vector<Skipped> skipped;
  bool is_simulation = false;
  stocktake::MeasurementPool pool;
};

/// A report without certificates uses NAME.pem or else chain.pem in its directory.
/// `simulation_root` is the path of a root certificate that replaces NVIDIA's, or empty.
/// Errors: errc::measurements_input, and those of read_file and stocktake::compare_files.
[[nodiscard]] Outcome<Inputs> read_reports(const std::vector<std::string>& files,
                                           const std::string& simulation_root, UnixMillis now);

}  // namespace daymark::measurements
