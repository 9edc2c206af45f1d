#include "daymark/usage/telemetry/recording_file.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/usage/errors.h"

namespace daymark::usage {

Outcome<TelemetryReader> open_recording(const std::string& path, const TelemetryOptions& options,
                                        std::ifstream& input) {
  std::error_code has_no_size;
  const std::uintmax_t size = std::filesystem::file_size(path, has_no_size);
  if (!has_no_size && size > telemetry_file_bytes_max)
    return refuse(errc::telemetry_file_size, path);
  input.open(path, std::ios::binary);
  if (!input) return refuse(errc::file_not_opened, path);
  Outcome<TelemetryReader> reader = TelemetryReader::open(input, options);
  if (!reader) reader.error().subject = path;
  return reader;
}

}  // namespace daymark::usage
