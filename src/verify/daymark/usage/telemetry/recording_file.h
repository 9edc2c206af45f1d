// Opens a telemetry file for the commands that read one.
#pragma once

#include <cstdint>
#include <fstream>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::usage {

/// The message of errc::telemetry_file_size states this limit.
inline constexpr std::uintmax_t telemetry_file_bytes_max = std::uintmax_t{8} << 30U;

/// Opens `input`, which must outlive the result. A file above the limit is refused before it is
/// read. Errors, with `path` as the subject: errc::file_not_opened, errc::telemetry_file_size and
/// those of TelemetryReader::open().
[[nodiscard]] Outcome<TelemetryReader> open_recording(const std::string& path,
                                                      const TelemetryOptions& options,
                                                      std::ifstream& input);

}  // namespace daymark::usage
