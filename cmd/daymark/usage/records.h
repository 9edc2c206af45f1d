// The usage records of the default installation, with what its chips attest of them.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/usage/disclosure.h"

namespace daymark::cli {

/// Where labels of jobs come from besides the installation.
struct LabelFiles {
  std::string labels;
  std::string sacct;
};

void add_label_options(CLI::App& command, LabelFiles& files);

struct HomeUsage {
  std::vector<usage::AttestedRecords> chips;
  usage::JobLabels labels;
  /// For each chip, its unbroken series of records: one, unless records were lost.
  std::vector<std::vector<usage::AttestedRecords>> series;
};

/// Asks the chips first: what they count later is in no signature yet, and left out. Errors:
/// errc::usage_wrong where no installation is there, and those of reading the files.
[[nodiscard]] Outcome<HomeUsage> home_usage(const LabelFiles& files);

/// Writes the proof of these records; its size. Errors: errc::ledger_not_counted where records of a
/// chip are missing or changed, errc::file_not_written.
[[nodiscard]] Outcome<std::size_t> write_usage_proof(const std::string& file,
                                                     std::span<const usage::ShownRecords> shown,
                                                     const std::string& month,
                                                     const usage::JobLabels& labels);

/// Errors: errc::usage_wrong for another text than "2026-12"; an empty one is no month.
[[nodiscard]] Outcome<std::optional<usage::Month>> month_argument(const std::string& text);

}  // namespace daymark::cli
