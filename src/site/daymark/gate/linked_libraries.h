// Finds the code files that belong to a program, for `gate approve`. The program is not run.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::gate {

/// The libraries that this machine's dynamic linker would load for the program with the current
/// LD_LIBRARY_PATH, including the linker itself. The result is empty for a static program, and
/// omits libraries loaded with dlopen. Errors: errc::gate_libraries_unknown with the linker's
/// message.
[[nodiscard]] Outcome<std::vector<std::string>> linked_libraries(const std::string& program);

/// Returns `path` if it is a file, or else all ELF files in and below that directory, sorted.
/// Symbolic links in the directory are not followed. Errors: errc::file_not_opened.
[[nodiscard]] Outcome<std::vector<std::string>> code_files_in(const std::string& path);

}  // namespace daymark::gate
