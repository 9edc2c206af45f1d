// What a file that somebody named is, told by how it begins: for answers that help, and for
// `daymark verify FILE`. Proves nothing.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"

namespace daymark::cli {

struct FileKind {
  std::string_view name;    ///< "a public key"
  std::string_view advice;  ///< what it is for; may be empty
  /// The command that judges such a file, without the program; none where there is no such.
  std::vector<std::string> judge;
  bool json = false;
};

/// Null where the file is none that Daymark makes or judges, or can't be read.
[[nodiscard]] const FileKind* kind_of_file(const std::string& path);

/// The part of kind_of_file that knows the files of commands which the demo's build leaves out.
[[nodiscard]] const FileKind* kind_of_optional_file(ByteView content);

}  // namespace daymark::cli
