// The options of the commands that read a telemetry file.
#pragma once

#include <string>

#include "common/arguments.h"
#include "common/session.h"
#include "common/time_zone_option.h"

#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::cli {

struct TelemetryArguments {
  std::string encoding;
  std::string sample_interval;
  std::string time_zone;
  bool is_one_host = false;

  void add_to(CLI::App& command) {
    command.add_option("--encoding", encoding,
                       "Text encoding of the file, such as GB18030, Big5 or Shift-JIS (default: "
                       "detected)");
    command.add_option("--sample-interval", sample_interval,
                       "Time between two samples of a GPU in a file without timestamps, such as "
                       "500ms or 5s (default: 1s)");
    command.add_option("--time-zone", time_zone, time_zone_of_file_help);
    command.add_flag("--one-host", is_one_host,
                     "Confirm that a file without host names or UUIDs is from one host, although "
                     "its times repeat or overlap");
  }

  [[nodiscard]] Outcome<usage::TelemetryOptions> parse() const {
    usage::TelemetryOptions out{.encoding = encoding, .is_one_host = is_one_host};
    DAYMARK_TRY(out.time_zone, time_zone_argument(time_zone));
    if (!sample_interval.empty()) {
      DAYMARK_TRY(out.sample_interval, duration_argument("--sample-interval", sample_interval));
    }
    return out;
  }
};

}  // namespace daymark::cli
