// The path from a user's options and the evidence to a dossier's page, and back from a page
// to its options. The command and the console share it, and it uses no file system or clock.
//
//   DAYMARK_TRY(const Dossier dossier, make_dossier(request, folder, data));
//   save("dossier.html", page_with_manifest(dossier, request));
//   save("todo.html", todo_page_of(dossier, request.language));   // todo_page.h
//   DAYMARK_CHECK(copy_evidence(dossier, request, folder, save_in_dossier_files));
//
//   DAYMARK_TRY(const PageCheck check, verify_page(page, received_files, data));
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

/// The options of one dossier.
struct Request {
  /// The name of a built-in form or, if `own_form` is set, the file name of the user's form.
  std::string form;
  std::optional<std::vector<Byte>> own_form;
  UnixMillis as_of;
  std::string max_age;   ///< Such as "30d", or empty for the default.
  std::string location;  ///< As parse_location() reads it, or empty.
  std::string submitter;
  std::string recipient;
  Language language = Language::english;  ///< The language in which the page opens.
  Trust trust;
  OptionFiles files;
  std::map<std::string, std::string> serials;  ///< As in ExamineOptions.
};

/// The data that is installed with Daymark. shipped_data_in() reads it from a directory.
struct ShippedData {
  std::function<Outcome<Form>(const std::string& name)> built_in_form;
  std::function<Outcome<DeclaredPlace>(const std::string& text)> parse_location;
  std::shared_ptr<const geo::PlaceNames> place_names;
};

/// Errors: those of `data.built_in_form` and parse_form().
[[nodiscard]] Outcome<Form> form_of(const Request& request, const ShippedData& data);

/// The order of the files in `folder` does not matter. Errors: errc::duration_malformed,
/// errc::locate_zone_empty, and those of form_of(), `data.parse_location` and examine().
[[nodiscard]] Outcome<Dossier> make_dossier(const Request& request, const Folder& folder,
                                            const ShippedData& data);

/// The page for the recipient. See manifest.h.
[[nodiscard]] std::string page_with_manifest(const Dossier& dossier, const Request& request);

/// The command that recreates the page when it is run in the copy of the evidence.
[[nodiscard]] std::string remake_command(const Dossier& dossier, const Request& request);

/// Two files that copy_evidence() adds: the serials that the submitter named, and the checksums.
inline constexpr const char* serials_file = "dossier-serials.csv";
inline constexpr const char* checksums_file = "SHA256SUMS";

using FileSink = std::function<Outcome<void>(const std::string& name, ByteView content)>;

/// Passes each file that is sent with the page to `sink`, once. Secret keys and unused files are
/// left out. Errors: errc::file_not_read if a file has changed since it was examined,
/// errc::dossier_same_name, and those of `folder.read` and `sink`.
[[nodiscard]] Outcome<void> copy_evidence(const Dossier& dossier, const Request& request,
                                          const Folder& folder, const FileSink& sink);

struct PageCheck {
  /// True if the files and options give exactly this page. That shows nothing about the signers in
  /// `request.trust`, which the page's author chose.
  bool is_same = false;
  Request request;                   ///< Files that are missing or changed have no content.
  std::vector<std::string> missing;  ///< Files that the page names but that were not received.
  std::vector<std::string> changed;  ///< Files that have the page's name but another content.
  std::vector<std::string> unused;   ///< Received files that the page does not name.
  /// What the files really show, and its page. Both are empty if a file is missing or changed.
  std::optional<Dossier> dossier;
  std::string page;
};

/// Makes the page again from its manifest. Files are found by their hash, so their names and
/// directories may have changed on the way. Errors: errc::dossier_size, and those of
/// read_manifest() and make_dossier().
[[nodiscard]] Outcome<PageCheck> verify_page(std::string_view page, const Folder& folder,
                                             const ShippedData& data);

}  // namespace daymark::dossier
