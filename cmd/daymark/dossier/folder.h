// The folder that a dossier is made from, and the one in which its files travel.
#pragma once

#include <string>

#include "daymark/dossier/dossier.h"

namespace daymark::cli {

/// All files below `path` but hidden ones and what travels with earlier pages, by name. Errors:
/// errc::file_not_opened.
[[nodiscard]] Outcome<dossier::Folder> folder_at(const std::string& path);

/// The file in which the serials that the submitter named travel with a page.
inline constexpr const char* travelling_serials = "dossier-serials.csv";

/// What goes with a page that was written to a file.
struct TravellingFiles {
  std::string from;  ///< the folder that was examined
  std::string page;  ///< the page's file
  std::string form;  ///< a form of the user's own; empty for one that is shipped
};

/// Copies what the dossier rests on to PAGE.files, with trusted keys and SHA256SUMS, and gives that
/// name. What an earlier run wrote there is replaced. Errors: errc::dossier_foreign_folder,
/// errc::file_not_written, errc::file_not_read where a file was changed since it was examined.
[[nodiscard]] Outcome<std::string> write_evidence(const dossier::Dossier& dossier,
                                                  const TravellingFiles& files);

}  // namespace daymark::cli
