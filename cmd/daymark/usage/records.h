// Reads the usage records of the default installation, with the signatures of its GPUs.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/usage/collected_usage.h"

namespace daymark::cli {

void add_label_options(CLI::App& command, usage::LabelFiles& files);

/// Each GPU signs its ledger before its records are read. Records that it counts later are left
/// out. With a `month`, few records of other months are read. Errors: errc::usage_wrong if there is
/// no installation, and those of reading the files.
[[nodiscard]] Outcome<usage::CollectedUsage> home_usage(
    const usage::LabelFiles& files, const std::optional<usage::Month>& month = {});

/// Writes a proof of these records and returns its size. Errors: errc::ledger_not_counted if a
/// GPU's records are missing or were changed, errc::file_not_written.
[[nodiscard]] Outcome<std::size_t> write_usage_proof(const std::string& file,
                                                     std::span<const usage::ShownRecords> shown,
                                                     const std::string& month,
                                                     const usage::JobLabels& labels);

/// Parses a month such as "2026-12". Empty text selects no month. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<std::optional<usage::Month>> month_argument(const std::string& text);

}  // namespace daymark::cli
