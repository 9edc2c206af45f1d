// Writes the proof of a statement from the summaries that the authority has collected.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "daymark/usage/billing/host_proofs.h"
#include "daymark/usage/billing/proof_format.h"
#include "daymark/usage/billing/upload.h"

namespace daymark::billing {

/// Takes the next item of the file.
using ItemSink = std::function<Outcome<void>(const ProofItem& item)>;

/// It checks no signature. Call begin(), add_gpu() for each GPU, and finish() with the log's proof
/// of the commitment. Errors of all functions: those of the sink.
class ProofWriter {
 public:
  /// With an `account`, the proof shows only the shares of that account's jobs. The scope's exports
  /// must be those of `proofs`. The references must outlive the writer.
  ProofWriter(Scope scope, std::optional<std::string> account, crypto::SeriesOpener& opener,
              HostProofs& proofs, ItemSink sink);

  /// Errors: also those of parse_charter_line.
  [[nodiscard]] Outcome<void> begin(ByteView charters);

  /// `uploads` are as for coverage_of. Errors: also those of parse_member, parse_upload and
  /// open_labels, with the GPU and the day as the subject.
  [[nodiscard]] Outcome<void> add_gpu(ByteView member, std::span<const ByteView> uploads);

  /// The root that the authority must commit to.
  [[nodiscard]] Digest root() const { return head_.root(first_charter_, scope_, coverage_); }

  [[nodiscard]] Outcome<void> finish(std::string_view log_proof);

  /// Some of the accounts that have jobs in the summaries.
  [[nodiscard]] const std::set<std::string>& accounts() const { return accounts_; }

 private:
  struct ShownDay {
    std::vector<Byte> labels;
    std::vector<Byte> hours;
  };

  [[nodiscard]] Result<ShownDay> show(const Upload& upload, const TimeRange& in_fleet);
  [[nodiscard]] Result<std::vector<std::vector<Byte>>> excerpts_of(
      const Member& member, std::span<const HashedHead> days);

  Scope scope_;
  std::optional<std::string> account_;
  crypto::SeriesOpener& opener_;
  HostProofs& proofs_;
  ItemSink sink_;
  Digest first_charter_{};
  LedgerHead head_;
  Coverage coverage_;
  std::set<std::string> accounts_;
};

}  // namespace daymark::billing
