// The files that `daymark stocktake judge` reads: challenges with their lists, answers, or a record
// that has them all.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/record.h"

namespace daymark::cli {

/// A challenge as it was asked.
struct PosedStocktake {
  stocktake::Challenge challenge;
  Digest digest{};
  stocktake::ExpectedList list;
};

/// One stocktake, ready to be judged.
struct StocktakeCase {
  stocktake::RecordHead head;
  std::vector<PosedStocktake> posed;
  std::size_t answers = 0;

  /// Gives each answer's name and content to `take`, one after the other.
  using Taker = std::function<Outcome<void>(const std::string& name, ByteView content)>;
  std::function<Outcome<void>(const Taker& take)> each_answer;
};

/// Any number of challenges and answers, folders with answers, or one record. `lists` belong to the
/// challenges by their hashes; without any, a challenge's list lies beside it.
/// Errors: errc::usage_wrong, errc::stocktake_other_list, those of the files.
[[nodiscard]] Outcome<StocktakeCase> open_stocktake(const std::vector<std::string>& files,
                                                    const std::vector<std::string>& lists);

/// Whether a file begins as a record.
[[nodiscard]] bool is_stocktake_record(const std::string& file);

}  // namespace daymark::cli
