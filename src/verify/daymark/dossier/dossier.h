// Answers a form, clause by clause, from a directory of evidence.
//
//   DAYMARK_TRY(const Dossier dossier, make_dossier(form, folder, options));
//   write_text("dossier.html", page_of(dossier, {}));   // page.h
//
// A dossier never claims that a GPU has no back door, because no file can show that.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/dossier/examination.h"
#include "daymark/dossier/form.h"

namespace daymark::dossier {

enum class State : unsigned char {
  contradicted,  ///< A signed statement contradicts it.
  proved,
  declared,  ///< It is reported, but not proved.
  missing,
  untestable,      ///< No test can show it.
  differs,         ///< Unsigned statements disagree, or something has changed. It accuses nobody.
  explained,       ///< It differs, and the submitter has explained every difference in writing.
  not_applicable,  ///< The submitter says that it does not apply, and no file shows that it does.
};

/// The name used in JSON and CSS, such as "proved".
[[nodiscard]] std::string_view name_of(State state);

/// A finding and the file that it comes from.
struct Ground {
  std::size_t exhibit = 0;  ///< An index into Dossier::exhibits.
  Finding finding;
};

/// One check of a clause, with its result.
struct Line {
  Proof proof = Proof::genuine;
  State state = State::missing;
  Level level = Level::declared;  ///< The lowest level among the GPUs.
  std::vector<Ground> grounds;    ///< Contradicting evidence comes first.
  /// Covers all GPUs of the dossier. It is null if the check is untestable or not applicable.
  std::shared_ptr<const evidence::Basis> basis;
  bool is_date_reported = false;  ///< True if it rests on a stocktake whose date is only reported.
  /// The state of each GPU, in the order of Dossier::serials. It is empty if `basis` is null.
  std::vector<State> gpu_states = {};  // NOLINT(readability-redundant-member-init)
};

/// A text from an answers file. Nobody has checked whether it is true.
struct Statement {
  std::size_t exhibit = 0;  ///< An index into Dossier::exhibits.
  report::Translated text;
  std::string by;                  ///< Its author and date.
  std::vector<std::string> files;  ///< Attachments.
};

/// A finding according to which some GPUs differ (PROTOCOL §13.10).
struct Difference {
  std::string id;           ///< Explanations refer to it.
  std::size_t exhibit = 0;  ///< An index into Dossier::exhibits.
  std::size_t finding = 0;  ///< An index into the exhibit's findings.
  std::vector<std::string> serials;
  std::vector<Statement> explanations;
};

/// The submitter's claim that a check is not applicable.
struct Exemption {
  Proof proof = Proof::genuine;
  Statement reason;
  std::string refuted_by;  ///< A file that shows that the check applies, or empty.

  [[nodiscard]] bool is_accepted() const { return refuted_by.empty(); }
};

/// One part of the declared location, such as "in Singapore" or "not in mainland China".
struct PlaceClaim {
  report::Translated text;
  Line line;
};

struct Dossier {
  Form form;
  std::vector<Exhibit> exhibits;         ///< One for each file.
  std::vector<std::vector<Line>> lines;  ///< One list for each clause.
  UnixMillis as_of;
  Trust trust;
  std::string place;  ///< The declared location as it was typed, or empty.
  /// The GPUs that the dossier covers, sorted. A GPU without a serial is named by its UUID or chip
  /// ID.
  std::vector<std::string> serials;
  std::map<std::string, std::string> named;  ///< A copy of ExamineOptions::serials.
  Millis max_age;
  std::string submitter;
  std::string recipient;
  /// For each clause, the combined result of its testable checks.
  std::vector<std::shared_ptr<const evidence::Basis>> conclusions;
  // NOLINTBEGIN(readability-redundant-member-init)
  OptionFiles files = {};
  /// All differences, including those in checks that the form omits.
  std::vector<Difference> differences = {};
  std::vector<Exemption> exemptions = {};
  /// These are set if a location is declared and the form asks about it. `presence` is the result
  /// of the check `stocktake`.
  std::vector<PlaceClaim> place_claims = {};
  Line presence = {};
  // NOLINTEND(readability-redundant-member-init)
};

[[nodiscard]] std::size_t count_of(const Dossier& dossier, State state);

/// Errors: those of examine().
[[nodiscard]] Outcome<Dossier> make_dossier(Form form, const Folder& folder,
                                            const ExamineOptions& options);

/// Returns one JSON object, with its sentences in `language`.
[[nodiscard]] std::string to_json(const Dossier& dossier, Language language);
/// Prints one line for each check.
[[nodiscard]] std::string to_text(const Dossier& dossier, Language language);

}  // namespace daymark::dossier
