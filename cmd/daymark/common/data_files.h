// Locates the data files that ship with the program: borders, catalogue and recordings.
#pragma once

#include <string>

namespace daymark::cli {

/// The path of a file such as "borders/countries.txt": in ../share/daymark relative to an installed
/// program, otherwise in the source tree.
[[nodiscard]] std::string data_path(const std::string& name);

}  // namespace daymark::cli
