// Keeps the content of a file that is about to be replaced.
#pragma once

#include <string>

#include "daymark/base/file.h"

namespace daymark {

/// Copies `file` to the first unused name among FILE.1, FILE.2, … and returns that name. The copy
/// has mode 0600 unless everybody can read the file. Errors: those of read_file and write_file.
[[nodiscard]] Outcome<std::string> make_numbered_copy(const std::string& file,
                                                      std::size_t limit = default_file_limit);

}  // namespace daymark
