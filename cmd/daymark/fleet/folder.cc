#include "fleet/folder.h"

#include <algorithm>
#include <filesystem>

#include "common/home.h"

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/inventory/census/list_file.h"
#include "daymark/node/installation/directory.h"

namespace daymark::cli {

namespace {

constexpr std::size_t fleet_file_max = std::size_t{1} << 30U;
constexpr const char* census_ending = ".census";

std::string fleet_folder() {
  return installation::Directory(home_folder()).part("fleet");
}

std::string lists_file() {
  return fleet_folder() + "/lists";
}

std::string censuses_folder() {
  return fleet_folder() + "/censuses";
}

/// Names sort as their times do.
std::string census_name(UnixMillis at) {
  return to_rfc3339({at.value / 1000 * 1000}) + census_ending;
}

}  // namespace

Outcome<std::vector<census::List>> read_fleet_lists() {
  std::error_code none;
  if (!std::filesystem::exists(lists_file(), none)) return std::vector<census::List>{};
  DAYMARK_TRY(const std::vector<Byte> file, read_file(lists_file(), fleet_file_max));
  return about(census::parse_lists(file), lists_file());
}

Outcome<void> write_fleet_lists(const std::vector<census::List>& lists) {
  DAYMARK_CHECK(make_folder(fleet_folder()));
  return write_file(lists_file(), census::print_lists(lists), FileMode::secret);
}

Outcome<std::optional<census::Baseline>> read_last_census(UnixMillis at) {
  std::error_code none;
  std::string newest;
  for (const auto& file : std::filesystem::directory_iterator(censuses_folder(), none)) {
    std::string name = file.path().filename().string();
    const bool is_before = name.ends_with(census_ending) && name < census_name(at);
    if (is_before && name > newest) newest = std::move(name);
  }
  if (newest.empty()) return std::optional<census::Baseline>{};
  const std::string path = censuses_folder() + "/" + newest;
  DAYMARK_TRY(const std::vector<Byte> file, read_file(path, fleet_file_max));
  DAYMARK_TRY(census::Baseline kept, about(census::parse_kept(file), path));
  return std::optional(std::move(kept));
}

Outcome<std::string> write_census(const census::Baseline& kept) {
  DAYMARK_CHECK(make_folder(censuses_folder()));
  std::string path = censuses_folder() + "/" + census_name(kept.at);
  DAYMARK_CHECK(write_file(path, census::print_kept(kept), FileMode::secret));
  return path;
}

}  // namespace daymark::cli
