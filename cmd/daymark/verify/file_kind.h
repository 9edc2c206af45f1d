// Guesses the kind of a file from its first bytes, for error hints and for `daymark verify FILE`.
// It verifies nothing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/command_tree.h"

#include "daymark/base/bytes.h"

namespace daymark::cli {

struct FileKind {
  std::string_view name;    ///< "a public key"
  std::string_view advice;  ///< How to use such a file; may be empty.
  /// The words of the command that verifies such a file; empty if there is none.
  std::vector<std::string> verify_command;
  bool json = false;
};

/// Returns null if the file is of no known kind or can't be read.
[[nodiscard]] const FileKind* kind_of_file(const std::string& path);

/// The part of kind_of_file that knows the files of commands which the demo's build leaves out.
[[nodiscard]] const FileKind* kind_of_optional_file(ByteView content);

/// Rewrites `verify FILE` to the command that verifies that kind of file.
[[nodiscard]] Words resolve_verify(Words words);

}  // namespace daymark::cli
