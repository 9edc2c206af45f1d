// daymark locate --record: locates the GPUs in the records of inventory audits.
#include "locate/options.h"

#include "daymark/inventory/stocktake/record_locations.h"
#include "daymark/inventory/stocktake/result_messages.h"

namespace daymark::cli {

Outcome<std::vector<locate::Location>> locate_records(const LocateOptions& options,
                                                      const locate::LocationQuery& query,
                                                      const geo::PlaceNames& names,
                                                      const Session& session) {
  stocktake::CompareFilesOptions input;
  input.files = options.records;
  input.trust = options.trust;
  input.simulation_root = options.simulation_root;
  input.reader.query = query;
  input.reader.place_names = std::make_shared<const geo::PlaceNames>(names);
  DAYMARK_TRY(auto found,
              stocktake::locate_in_records(std::move(input), query.now.value_or(UnixMillis{})));
  for (const stocktake::InvalidAnswer& one : found.invalid_answers) {
    session.log(fmt::format("warning: {}: {}: {}", one.record, one.answer,
                            stocktake::reason_words(one.reason, {}, session.language())));
  }
  return std::move(found.locations);
}

}  // namespace daymark::cli
