// daymark locate --record: says where the GPUs of stocktakes are.
#include "locate/options.h"

#include "daymark/inventory/stocktake/record_locations.h"

namespace daymark::cli {

Outcome<std::vector<locate::Location>> locate_records(const LocateOptions& options,
                                                      const locate::LocationQuery& query,
                                                      const geo::PlaceNames& names) {
  stocktake::CompareFilesOptions input;
  input.files = options.records;
  input.trust = options.trust;
  input.simulation_root = options.simulation_root;
  input.reader.query = query;
  input.reader.place_names = std::make_shared<const geo::PlaceNames>(names);
  return stocktake::locate_in_records(std::move(input), query.now.value_or(UnixMillis{}));
}

}  // namespace daymark::cli
