// The terms of the licences in a batch, in words.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "daymark/base/error_table.h"
#include "daymark/order/leaf.h"

namespace daymark::order {

/// Such as "licence until 2027-01-31T00:00:00Z, 5 x 10^12 operations, clusters up to 8".
/// `geofence` says what the licence's geofence means, if that is known.
[[nodiscard]] std::string describe_licence(const Leaf& leaf, Language language,
                                           std::string_view geofence = {});

/// Groups the licences of a batch by their terms.
class BatchSummary {
 public:
  explicit BatchSummary(Language language) : language_(language) {}

  /// Denials are only counted. `geofence` is as for describe_licence.
  void add(const Leaf& leaf, std::string_view geofence = {});

  /// The numbers of licences and denials, and a line for each set of terms. The GPUs of a small
  /// group are listed. The text ends with a line feed.
  [[nodiscard]] std::string text(const Charter& charter) const;

 private:
  struct Group {
    std::uint64_t count = 0;
    std::vector<ChipId> first_chips;
  };

  Language language_;
  std::map<std::string, Group> groups_;
  std::uint64_t licences_ = 0;
  std::uint64_t denials_ = 0;
};

}  // namespace daymark::order
