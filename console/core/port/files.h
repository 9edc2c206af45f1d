// The module's files, which exist only in its memory. The program's code reads them with
// base/file.h and <filesystem>, so that it needs no second way to take its input.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"

namespace daymark::console {

/// The content of each file, by its path. A path is relative and has no "." or "..". A directory
/// exists while a file is below it.
[[nodiscard]] std::map<std::string, std::vector<Byte>>& memory_files();

}  // namespace daymark::console
