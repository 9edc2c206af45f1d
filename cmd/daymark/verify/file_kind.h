// Guesses the kind of a file from its content, for `daymark verify FILE` and for the hint that a
// file is of the wrong kind. It verifies nothing.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "common/command_tree.h"

#include "daymark/base/bytes.h"
#include "daymark/base/phrase.h"

namespace daymark::cli {

struct FileKind {
  bool (*matches)(ByteView content);
  std::string_view name;  ///< "a public key"
  /// How to use such a file, or what else its command needs. It may be empty.
  std::string_view advice;
  /// The command that verifies such a file, and the option that takes it unless it is an argument.
  /// It is empty if the file cannot be verified.
  std::string_view command{};
  /// The options without which that command cannot run. "FILE" stands for a second file.
  std::string_view needs{};
  /// A damaged file may match too, so this kind never replaces the message of an error.
  bool is_guess = false;
  bool is_json = false;
};

/// Returns null if the file is of no known kind or can't be read. Without `may_guess`, it reads
/// only the first megabyte.
[[nodiscard]] const FileKind* kind_of_file(const std::string& path, bool may_guess = false);

/// The kinds that belong to commands which the demo's build leaves out.
[[nodiscard]] std::span<const FileKind> optional_file_kinds();

struct VerifyCommand {
  Words words;
  /// If no command can verify the arguments, this says what they are and what is missing.
  Translated problem{};
};

/// Rewrites `verify FILE` to the command that verifies that kind of file. Other command lines are
/// returned unchanged.
[[nodiscard]] VerifyCommand resolve_verify(Words words);

}  // namespace daymark::cli
