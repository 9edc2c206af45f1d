// Verifies a signed model before a server starts, and watches it for changes while it is served.
#pragma once

#include <chrono>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/evidence/models/model_signing.h"
#include "daymark/gate/gate.h"
#include "daymark/gate/job_watch.h"

namespace daymark::gate {

/// The list entry for a signed model: its name, cut to 48 bytes, and the digest of its statement.
[[nodiscard]] ModelEntry model_entry(const std::string& name, const Digest& statement);

/// Verifies a bundle's signature and returns its entry. The model's files are not needed. Errors:
/// those of verify_model_bundle; errc::sigstore_identity_unasked if `trust` does not say which
/// identity the certificate must name.
[[nodiscard]] Result<ModelEntry> entry_of_bundle(std::string_view bundle,
                                                 const evidence::ModelTrust& trust);

class ServedModel final : public JobWatch {
 public:
  /// Verifies the bundle and the files as verify_model does. look() then rechecks them at the
  /// real-time interval `every`. Errors: the verdict's reason, with the offending file or the
  /// bundle as the subject.
  [[nodiscard]] static Outcome<std::unique_ptr<ServedModel>> admit(
      evidence::ModelPlace place, const evidence::ModelTrust& trust,
      const evidence::HashOptions& hashing, Millis every = seconds(2));

  [[nodiscard]] const evidence::ModelVerdict& verdict() const { return verdict_; }

  [[nodiscard]] const ModelEntry& entry() const { return entry_; }

  void begin(pid_t group) override;

  /// Compares the names, sizes and times of the files, and hashes those that changed. Errors:
  /// errc::model_changed, errc::model_missing, errc::model_unlisted.
  [[nodiscard]] Outcome<void> look() override;

 private:
  ServedModel(evidence::ModelPlace place, Millis every) : place_(std::move(place)), every_(every) {}

  Outcome<void> remember(const evidence::VerifiedStatement& verified,
                         const evidence::ModelTrust& trust);
  [[nodiscard]] Outcome<void> compare();
  [[nodiscard]] Outcome<void> read_again(const std::vector<evidence::ModelFile>& files);

  evidence::ModelPlace place_;
  Millis every_;
  evidence::ModelVerdict verdict_{};
  ModelEntry entry_;
  std::vector<std::string> ignored_;
  std::map<std::string, Digest> signed_;               ///< By file name.
  std::map<std::string, evidence::ModelFile> known_;   ///< Metadata when last hashed.
  std::chrono::steady_clock::time_point looked_at_{};  ///< The last check.
  Outcome<void> objection_;
};

}  // namespace daymark::gate
