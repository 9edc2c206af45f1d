// Encrypts a file or directory into a sealed file and a key file.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "daymark/base/random.h"
#include "daymark/sealing/content.h"

namespace daymark::sealing {

struct SealPaths {
  std::string data;
  std::string out;  ///< Default: next to the data, ending in .sealed.
  std::string key;  ///< Default: next to `out`, ending in .key.
};

/// Fills in the defaults and checks the output paths, so that a mistake is found before hours of
/// work. Errors: errc::file_exists; errc::sealing_inside if an output is inside the data.
[[nodiscard]] Outcome<SealPaths> resolve_seal_paths(SealPaths paths);

/// Receives the number of bytes processed so far. Returning an error cancels the work.
using ReportProgress = std::function<Outcome<void>(std::uint64_t bytes)>;

struct SealSummary {
  Digest id{};  ///< FoundHeader::id
  ContentCount count;
};

/// Writes both files, or neither. `paths` comes from resolve_seal_paths.
/// Errors: errc::file_not_written, errc::file_exists, those of pack and of `progress`.
[[nodiscard]] Outcome<SealSummary> seal_data(const SealPaths& paths, const std::string& policy,
                                             Random& random, const ReportProgress& progress);

}  // namespace daymark::sealing
