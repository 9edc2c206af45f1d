// Determines which GPUs a dossier covers (its subject), and which of them each finding applies to.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "daymark/dossier/examination.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier::internal {

using Serials = std::set<std::string>;

/// A placeholder for the GPUs of a dossier whose files name none.
inline constexpr const char* unnamed_accelerator = "";

/// Returns the normalised serial, or `other_name` if the GPU has no serial.
[[nodiscard]] std::string name_of_accelerator(const std::string& serial,
                                              const std::string& other_name);

/// The GPUs that the files name, and their hosts.
class Equipment {
 public:
  explicit Equipment(const ExamineOptions& options);

  /// Adds GPUs whose host is unknown.
  void add(const Serials& serials);
  /// Adds the GPUs of one host. `host` may be empty.
  void add_host(const std::string& host, const Serials& serials);

  /// The GPUs that the submitter named, or else all that were added, or else unnamed_accelerator.
  [[nodiscard]] Serials subject() const;

  [[nodiscard]] bool is_asked(const std::string& serial) const { return asked_.contains(serial); }

  /// True if the submitter lists this GPU as a different model from `stated`.
  [[nodiscard]] bool is_other_model(const std::string& serial, const std::string& stated) const;
  /// True if the model that was asked about is not built on the chip in the GPU's certificate.
  [[nodiscard]] bool is_other_chip(const std::string& serial, const std::string& certified) const;

  /// The GPUs in the named host. If the name is unknown or empty, this returns the subject,
  /// provided that all of it is in one host that is not known by another name.
  [[nodiscard]] Serials in_host(const std::string& host) const;

 private:
  Serials asked_;
  std::map<std::string, std::string> models_;  ///< The models of the GPUs in asked_.
  Serials found_;
  std::multimap<std::string, Serials> hosts_;  ///< By lower-case name without the domain.
};

/// Applies a finding to these GPUs, and derives its bearing from `basis`.
void support(Finding& finding, const Serials& serials, const evidence::Basis& basis);

/// Removes the evidence that is about other GPUs, too old, or later than the dossier's date. If
/// none is left, the finding's reason says why.
void restrict_to_dossier(Finding& finding, const Serials& subject, const ExamineOptions& options);

/// The result of examine(), with the subject.
struct Examined {
  std::vector<Exhibit> exhibits;
  Serials subject;
};

[[nodiscard]] Outcome<Examined> examine_with_subject(const Folder& folder,
                                                     const ExamineOptions& options);

}  // namespace daymark::dossier::internal
