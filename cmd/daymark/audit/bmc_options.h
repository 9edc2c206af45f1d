// The options of the commands that query BMCs.
#pragma once

#include "common/session.h"

#include "daymark/audit/bmc/bmc_list.h"
#include "daymark/base/units.h"

namespace daymark::cli {

struct BmcArguments {
  std::string list;
  std::string credentials;
  std::string ca_file;
  std::string timeout = "6m";  ///< NVIDIA's BMCs allow five minutes for one measurement.
};

/// Returns the option --bmcs, whose help begins with `purpose`.
CLI::Option* add_bmc_options(CLI::App& command, BmcArguments& arguments,
                             const std::string& purpose);

/// Checks all files before any BMC is contacted.
[[nodiscard]] Outcome<std::vector<bmc::Bmc>> read_bmcs(const BmcArguments& arguments);
[[nodiscard]] Outcome<Millis> bmc_timeout(const BmcArguments& arguments);

}  // namespace daymark::cli
