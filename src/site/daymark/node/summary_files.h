// The daily summaries of one GPU on its host, each in a file that is named after its date. They are
// kept so that a day can be sent again exactly as it was signed.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/usage/billing/summary.h"

namespace daymark::node {

struct SummarySources {
  std::string directory;
  std::string records;  ///< The GPU's file of records.
  std::string labels;
};

/// How far SummaryFiles::extend goes.
struct SummaryGoal {
  ChipId chip;
  bool whole_hours = true;  ///< These are as in billing::SummaryInput.
  std::optional<UnixMillis> closed_until = {};
};

class SummaryFiles {
 public:
  struct Extension {
    std::vector<billing::Day> days;  ///< Those that have changed.
    UnixMillis until;
    bool has_more = false;       ///< One call reads about a week of records, and there are more.
    Outcome<void> written = {};  ///< If it is an error, the days after `days` are left for later.
  };

  explicit SummaryFiles(SummarySources sources) : sources_(std::move(sources)) {}

  [[nodiscard]] std::string path_of(std::string_view name) const {
    return sources_.directory + "/" + std::string(name);
  }

  [[nodiscard]] std::set<billing::Day> days() const;

  /// Errors: those of read_file and billing::parse_summary.
  [[nodiscard]] Outcome<billing::Summary> read(billing::Day day) const;

  /// Adds the records that follow the latest intact summary among `days`. Errors, after
  /// which no day has changed: those of reading the records and their labels.
  [[nodiscard]] Outcome<Extension> extend(const std::set<billing::Day>& days,
                                          const SummaryGoal& goal) const;

 private:
  [[nodiscard]] std::string path_of(billing::Day day) const;

  SummarySources sources_;
};

}  // namespace daymark::node
