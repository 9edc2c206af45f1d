// Finds the web console's page and opens it in a browser.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::cli {

/// The path of the installed page, or else of the one that script/console builds. The file may not
/// exist.
[[nodiscard]] std::string console_file();

/// True if the page has been installed or built.
[[nodiscard]] bool has_console();

/// True if there is a desktop session, or BROWSER is set.
[[nodiscard]] bool has_browser();

/// Opens the console in the user's browser, already signed in. Errors: those of rotate_credential
/// and write_text, errc::file_not_opened if no browser starts.
[[nodiscard]] Outcome<void> open_console(const installation::Directory& directory,
                                         const installation::Context& context, UnixMillis now,
                                         Language language);

}  // namespace daymark::cli
