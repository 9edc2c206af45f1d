// The console of an installation: where its page lies, and how a browser comes to it.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::cli {

/// The page beside an installed program, else where script/console builds it. It may be missing.
[[nodiscard]] std::string console_file();

/// Whether there is a desktop, or BROWSER names a program.
[[nodiscard]] bool has_browser();

/// Starts the user's browser on the console, signed in. Errors: those of grant_anew and
/// write_text, errc::file_not_opened where no browser starts.
[[nodiscard]] Outcome<void> open_console(const installation::Directory& folder,
                                         const installation::Context& context, UnixMillis now,
                                         Language language);

}  // namespace daymark::cli
