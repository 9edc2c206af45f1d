// Says where GPUs are now, from the records of stocktakes.
#pragma once

#include <string>
#include <vector>

#include "daymark/inventory/stocktake/compare_files.h"

namespace daymark::stocktake {

/// An answer in a record that was rejected, wholly or in part.
struct InvalidAnswer {
  std::string record;
  std::string answer;
  Error reason;
};

struct RecordLocations {
  std::vector<locate::Location> locations;
  std::vector<InvalidAnswer> invalid_answers;
};

/// Verifies each of `options.files` as a record, and returns one location for each GPU, sorted by
/// name. The GPU's history determines which of its locations that is. The location is unknown if
/// the newest record does not show the GPU, or no beacon measured its own host. `options.reader`
/// must have place names. Errors: errc::stocktake_record, and those of compare_files.
[[nodiscard]] Outcome<RecordLocations> locate_in_records(CompareFilesOptions options,
                                                         UnixMillis now);

}  // namespace daymark::stocktake
