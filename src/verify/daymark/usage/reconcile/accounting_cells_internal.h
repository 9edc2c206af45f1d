// Parses the cells of `sacct` that have a syntax of their own.
#pragma once

#include <optional>
#include <string_view>

namespace daymark::usage::internal {

struct SlurmId {
  std::string_view job;   ///< "7", "6_1", "6_[2-9%2]" or "12+0".
  std::string_view step;  ///< "batch" or "0". It is empty for a job.
};

/// Returns nothing for other text, including a number that a spreadsheet rounded ("1.2E+07").
[[nodiscard]] std::optional<SlurmId> parse_slurm_id(std::string_view text);

struct TrackedResources {
  std::optional<double> gpus;  ///< GPUs, NPUs, DCUs and MLUs.
  std::optional<double> nodes;
};

/// Parses "cpu=8,gres/gpu:h100=2,gres/gpu=2,node=1". The counts by type are used only if the count
/// without a type is missing. Returns nothing if the text is truncated or a count is invalid.
[[nodiscard]] std::optional<TrackedResources> parse_tres(std::string_view text);

/// Parses "1-02:03:04", "02:03:04" or "03:04.250" as seconds. A spreadsheet may have saved a
/// duration of less than a day as a time of day, such as "12:03:04 AM".
[[nodiscard]] std::optional<double> parse_elapsed(std::string_view text);

}  // namespace daymark::usage::internal
