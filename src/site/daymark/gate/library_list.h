// The library file that accompanies a list of approved programs. It has one line per library in
// sha256sum format, and the list contains the file's digest. This indirection is needed because a
// list is short, while a program may load hundreds of libraries.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::gate {

/// The maximum size of a library file.
inline constexpr std::size_t library_list_max = 64UL << 20;

/// The name of the library file's entry in a list of approved programs.
inline constexpr std::string_view libraries_name = "(libraries)";

/// The path of a list's library file, such as "programs.cbor.libraries".
[[nodiscard]] std::string library_list_beside(const std::string& programs_file);

struct Library {
  std::string path;
  Digest digest{};

  friend auto operator<=>(const Library&, const Library&) = default;
};

/// Hashes the files. Errors: errc::file_not_opened, errc::file_not_read.
[[nodiscard]] Outcome<std::vector<Library>> hash_libraries(const std::vector<std::string>& paths);

/// Sorts by path and removes duplicates. `sha256sum --check` accepts the result.
[[nodiscard]] std::string write_library_list(std::vector<Library> libraries);

/// Errors: errc::gate_libraries_malformed, whose offset is the zero-based line number.
[[nodiscard]] Result<std::set<Digest>> parse_library_list(std::string_view text);

}  // namespace daymark::gate
