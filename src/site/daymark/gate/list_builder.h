// Builds a list of approved programs and its library file, for `gate approve`.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/gate/gate.h"

namespace daymark::gate {

struct ListContents {
  std::vector<std::string> programs;   ///< Paths, or commands in PATH.
  std::vector<std::string> libraries;  ///< Files, or directories to search for ELF files.
  bool with_linked_libraries = false;  ///< Also approves the libraries that the programs link to.
  std::vector<ModelEntry> models;
};

struct WrittenList {
  Digest root{};
  std::vector<std::string> names;  ///< The programs, then the models, each in the given order.
  std::size_t library_count = 0;
};

/// Writes the list to `path`, and any libraries to library_list_beside(path). Errors:
/// errc::gate_program_not_found, errc::gate_libraries_unknown, errc::gate_too_many, file errors.
[[nodiscard]] Outcome<WrittenList> write_approved_list(const ListContents& contents,
                                                       const std::string& path);

}  // namespace daymark::gate
