// The usage proofs of hosts that have sent no summaries, such as those of an earlier release.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/usage/billing/export_records.h"

namespace daymark::billing {

/// It keeps all files in memory.
class HostProofs {
 public:
  /// Errors, with `name` as the subject: errc::usage_proof_form if the proof shows only selected
  /// records, and those of usage::verify_usage_proof.
  [[nodiscard]] Outcome<void> add(std::string name, std::vector<Byte> file);

  /// The result can be used as Scope::exports. Where proofs overlap, the one that begins first
  /// counts.
  [[nodiscard]] std::vector<Export> exports_within(const TimeRange& range) const;

  /// Returns what verify_excerpt() needs for one of those exports, or nothing if the account has no
  /// record in it. Errors: those of usage::excerpt_usage_proof.
  [[nodiscard]] Result<std::vector<Byte>> excerpt(const Export& source, const TimeRange& counted,
                                                  const std::optional<std::string>& account);

  /// Returns a text such as "node1.proof: gpu0" for each GPU of which no excerpt was requested.
  [[nodiscard]] std::vector<std::string> unused() const;

 private:
  struct File {
    std::string name;
    std::vector<Byte> content;
    usage::JobLabels labels;
  };

  struct Source {
    std::size_t file = 0;
    usage::ProvenRecords proven;
    TimeRange shown;
    bool is_used = false;
  };

  std::vector<File> files_;
  std::map<ChipId, std::vector<Source>> sources_;  ///< Each list is sorted by its start.
};

}  // namespace daymark::billing
