#include "daymark/inventory/census/fleet_store.h"

#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/time.h"
#include "daymark/inventory/census/packed_inventory.h"

namespace daymark::census {
namespace {

constexpr std::size_t stored_file_max = std::size_t{1} << 30U;
constexpr const char* baseline_extension = ".census";

/// The names sort in the order of their times.
std::string baseline_name(UnixMillis at) {
  return to_rfc3339({at.value / 1000 * 1000}) + baseline_extension;
}

}  // namespace

Outcome<std::vector<PackedList>> FleetStore::read_lists() const {
  if (!path_exists(lists_path())) return std::vector<PackedList>{};
  DAYMARK_TRY(const std::vector<Byte> file, read_file(lists_path(), stored_file_max));
  return about(parse_packed_lists(file), lists_path());
}

Outcome<void> FleetStore::write_lists(std::span<const PackedList> lists) const {
  DAYMARK_CHECK(make_folder(directory_));
  return write_file(lists_path(), print_packed_lists(lists), FileMode::secret);
}

Outcome<std::optional<Baseline>> FleetStore::read_baseline_before(UnixMillis at) const {
  std::error_code ignored;
  std::string newest;
  for (const auto& file : std::filesystem::directory_iterator(baselines_path(), ignored)) {
    std::string name = file.path().filename().string();
    const bool is_before = name.ends_with(baseline_extension) && name < baseline_name(at);
    if (is_before && name > newest) newest = std::move(name);
  }
  if (newest.empty()) return std::optional<Baseline>{};
  const std::string path = baselines_path() + "/" + newest;
  DAYMARK_TRY(const std::vector<Byte> file, read_file(path, stored_file_max));
  DAYMARK_TRY(Baseline baseline, about(parse_kept(file), path));
  return std::optional(std::move(baseline));
}

Outcome<std::string> FleetStore::write_baseline(const Baseline& baseline) const {
  DAYMARK_CHECK(make_folder(baselines_path()));
  std::string path = baselines_path() + "/" + baseline_name(baseline.at);
  DAYMARK_CHECK(write_file(path, print_kept(baseline), FileMode::secret));
  return path;
}

}  // namespace daymark::census
