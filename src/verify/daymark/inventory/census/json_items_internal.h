// Long lists in JSON, item by item: what tools write of a large cluster is too much to hold at
// once.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::census::internal {

/// One object with all that is in it, as texts by their paths: "status/capacity/nvidia.com/gpu",
/// "node/state/0". Null values are left out.
struct JsonItem {
  std::string_view list;   ///< the member of the document that holds it; empty: the document itself
  std::uint64_t line = 0;  ///< where it begins, from 1
  std::vector<std::pair<std::string, std::string>> values;

  /// Empty where there is none.
  [[nodiscard]] std::string_view at(std::string_view path) const;
};

using TakeItem = std::function<Outcome<void>(const JsonItem& item)>;

/// Calls `take` for each element of an array, or of each array that is a member of an object; then
/// for what else the object holds. Errors: errc::json_malformed with the line, those of `take`.
[[nodiscard]] Outcome<void> each_item(std::string_view text, const std::string& subject,
                                      const TakeItem& take);

}  // namespace daymark::census::internal
