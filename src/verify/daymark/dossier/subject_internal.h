// Which accelerators a dossier is about, and which of them each finding counts for.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "daymark/dossier/examination.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier::internal {

using Serials = std::set<std::string>;

/// Stands for the accelerators of a dossier whose files name none.
inline constexpr const char* unnamed_accelerator = "";

/// normal_serial, or `other_name` for an accelerator that has no serial.
[[nodiscard]] std::string name_of_accelerator(const std::string& serial,
                                              const std::string& other_name);

/// The accelerators that the files name, and the hosts that they are in.
class Equipment {
 public:
  explicit Equipment(const ExamineOptions& options);

  /// Accelerators whose host is not known.
  void add(const Serials& serials);
  /// Those of one host. `host` may be empty.
  void add_host(const std::string& host, const Serials& serials);

  /// Those that the submitter named, or else all that were added, or else unnamed_accelerator.
  [[nodiscard]] Serials subject() const;

  /// Whether the submitter lists this accelerator as another model than `stated`.
  [[nodiscard]] bool is_other_model(const std::string& serial, const std::string& stated) const;

  /// Those in the host of this name. Where no file knows the name, or `host` is empty: the subject,
  /// provided that all of it is in one host that has no other name.
  [[nodiscard]] Serials in_host(const std::string& host) const;

 private:
  Serials asked_;
  std::map<std::string, std::string> models_;  ///< of those
  Serials found_;
  std::multimap<std::string, Serials> hosts_;  ///< by name without domain, in small letters
};

/// Lets a finding count for accelerators, and sets its bearing to what `basis` allows.
void support(Finding& finding, const Serials& serials, const evidence::Basis& basis);

/// Takes from a finding what is about other accelerators, too old, or from after the dossier's
/// date. If nothing is left, the finding says why.
void confine(Finding& finding, const Serials& subject, const ExamineOptions& options);

/// examine, with the subject.
struct Examined {
  std::vector<Exhibit> exhibits;
  Serials subject;
};

[[nodiscard]] Outcome<Examined> examine_with_subject(const Folder& folder,
                                                     const ExamineOptions& options);

}  // namespace daymark::dossier::internal
