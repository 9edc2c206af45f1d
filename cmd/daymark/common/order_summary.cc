#include "common/order_summary.h"

#include <fmt/format.h>

namespace daymark::cli {

std::string changes_text(const std::vector<order::CharterDifference>& changes) {
  std::string out;
  for (const order::CharterDifference& change : changes) {
    out +=
        fmt::format("  {}: {} -> {}\n", change.member, change.before.empty() ? "-" : change.before,
                    change.after.empty() ? "-" : change.after);
  }
  return out;
}

nlohmann::ordered_json changes_json(const std::vector<order::CharterDifference>& changes) {
  nlohmann::ordered_json out = nlohmann::ordered_json::array();
  for (const order::CharterDifference& change : changes) {
    out.push_back({{"member", change.member}, {"before", change.before}, {"after", change.after}});
  }
  return out;
}

std::vector<order::CharterDifference> changes_of(const order::Charter& current, ByteView next) {
  const Result<order::Charter> parsed = order::parse_charter(next);
  return parsed ? order::differences(current, *parsed) : std::vector<order::CharterDifference>();
}

}  // namespace daymark::cli
