// The directory in which an installation stores its imported lists and its census baselines.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/census/baseline.h"
#include "daymark/inventory/census/packed_inventory.h"

namespace daymark::census {

/// The directory is created by the first write. Only the owner of the files can read them.
class FleetStore {
 public:
  explicit FleetStore(std::string directory) : directory_(std::move(directory)) {}

  /// Returns no lists if none was imported. Errors: those of read_file and parse_lists.
  [[nodiscard]] Outcome<std::vector<PackedList>> read_lists() const;
  /// Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> write_lists(std::span<const PackedList> lists) const;

  /// Returns the newest baseline from before `at`. Errors: those of read_file and parse_kept.
  [[nodiscard]] Outcome<std::optional<Baseline>> read_baseline_before(UnixMillis at) const;
  /// Returns the path of the file. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<std::string> write_baseline(const Baseline& baseline) const;

 private:
  [[nodiscard]] std::string lists_path() const { return directory_ + "/lists"; }

  [[nodiscard]] std::string baselines_path() const { return directory_ + "/censuses"; }

  std::string directory_;
};

}  // namespace daymark::census
