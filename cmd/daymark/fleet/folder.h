// Where an installation keeps what it was told of its accelerators, and its censuses.
#pragma once

#include <optional>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/census/baseline.h"
#include "daymark/inventory/census/list.h"

namespace daymark::cli {

/// None where nothing was taken in. Errors: those of read_file and parse_lists.
[[nodiscard]] Outcome<std::vector<census::List>> read_fleet_lists();
/// Makes the folder if there is none; its owner alone may read the file. Errors:
/// errc::file_not_written.
[[nodiscard]] Outcome<void> write_fleet_lists(const std::vector<census::List>& lists);

/// The newest census that was kept before `at`. Errors: those of read_file and parse_kept.
[[nodiscard]] Outcome<std::optional<census::Baseline>> read_last_census(UnixMillis at);
/// Returns the file. Errors: errc::file_not_written.
[[nodiscard]] Outcome<std::string> write_census(const census::Baseline& kept);

}  // namespace daymark::cli
