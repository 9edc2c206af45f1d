// Copies a directory while files in it are being created and removed.
#pragma once

#include <string>

#include "daymark/base/failure.h"

namespace daymark {

/// What to do with files that the copy has already.
enum class OnCopied : unsigned char { replace, keep };

/// A file that is replaced during the copy is copied in one of its versions, and one that
/// disappears is skipped. A missing directory is treated as empty. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> copy_folder(const std::string& from, const std::string& to,
                                        OnCopied existing = OnCopied::replace);

}  // namespace daymark
