// Compares a machine's firmware between records that were made without --before.
#pragma once

#include <map>

#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

struct MachineResult;

class FirmwareHistory {
 public:
  /// The order of the results does not matter.
  void add(const StocktakeResult& result);

  /// Compares each PCR that had no value on record with the last value that an earlier list
  /// gave, or else with the first one measured. Call it after adding all results. Returns how
  /// many machines it found changed.
  std::size_t compare(StocktakeResult& result) const;

 private:
  struct Value {
    Digest digest{};
    bool is_listed = false;
  };

  [[nodiscard]] bool compare_machine(UnixMillis time, MachineResult& machine) const;

  /// By endorsement key and PCR.
  std::map<std::pair<Digest, unsigned>, std::map<UnixMillis, Value>> values_;
};

}  // namespace daymark::stocktake
