// Reads the directory of evidence for a dossier, and writes the copy that is sent with its page.
#pragma once

#include <string>

#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

/// Lists the files below `path`, sorted by name. Hidden files and copies that write_evidence() made
/// are skipped. Errors: errc::file_not_opened.
[[nodiscard]] Outcome<Folder> open_evidence(const std::string& path);

/// The file in the copy that lists the serials that the submitter named.
inline constexpr const char* serials_file = "dossier-serials.csv";

struct DossierPaths {
  std::string evidence;  ///< The directory that was examined.
  std::string page;
  std::string form;  ///< The user's own form, or empty for a built-in one.
};

/// Copies the evidence, the trusted keys and the form to PAGE.files, adds SHA256SUMS, and returns
/// the directory's name. An earlier copy is replaced. Errors: errc::dossier_foreign_folder if
/// something else has that name, errc::file_not_written, and errc::file_not_read if a file has
/// changed since it was examined.
[[nodiscard]] Outcome<std::string> write_evidence(const Dossier& dossier,
                                                  const DossierPaths& paths);

}  // namespace daymark::dossier
