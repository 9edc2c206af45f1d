// A written list of questions, answered clause by clause from a folder of evidence.
//
//   DAYMARK_TRY(const Dossier dossier, make_dossier(form, folder, options));
//   write_text("dossier.html", page_of(dossier, Language::english));   // page.h
//
// Nothing in it calls a chip free of back doors: no file can show that.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/dossier/examination.h"
#include "daymark/dossier/form.h"

namespace daymark::dossier {

enum class State : unsigned char {
  contradicted,  ///< a signed statement answers no
  proved,
  declared,  ///< somebody says so
  missing,
  untestable,  ///< no test can show it
};

/// "proved", …: in JSON and style sheets.
[[nodiscard]] std::string_view name_of(State state);

/// What one file contributes.
struct Ground {
  std::size_t exhibit = 0;  ///< in Dossier::exhibits
  Finding finding;
};

/// One question of a clause.
struct Line {
  Proof proof = Proof::genuine;
  State state = State::missing;
  Level level = Level::declared;  ///< the weakest among the accelerators
  std::vector<Ground> grounds;    ///< what speaks against it first
  /// About all accelerators of the dossier; null where no test can show it.
  std::shared_ptr<const evidence::Basis> basis;
};

struct Dossier {
  Form form;
  std::vector<Exhibit> exhibits;         ///< one for each file
  std::vector<std::vector<Line>> lines;  ///< for each clause
  UnixMillis as_of;
  Trust trust;
  std::string place;  ///< as it was named; empty where it was not
  /// The accelerators that it is about, ascending. One without a serial has its UUID or chip id.
  std::vector<std::string> serials;
  std::map<std::string, std::string> named;  ///< ExamineOptions::serials
  Millis max_age;
  std::string submitter;
  std::string recipient;
  /// For each clause: what holds for all of its testable questions together.
  std::vector<std::shared_ptr<const evidence::Basis>> conclusions;
};

[[nodiscard]] std::size_t count_of(const Dossier& dossier, State state);

/// Errors: those of examine.
[[nodiscard]] Outcome<Dossier> make_dossier(Form form, const Folder& folder,
                                            const ExamineOptions& options);

/// One JSON object; sentences in `language`.
[[nodiscard]] std::string to_json(const Dossier& dossier, Language language);
/// A line for each question.
[[nodiscard]] std::string to_text(const Dossier& dossier, Language language);

}  // namespace daymark::dossier
