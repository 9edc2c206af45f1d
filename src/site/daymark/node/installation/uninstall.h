// Removes an installation, and lists beforehand what that would destroy.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/phrase.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// Something that cannot be recreated once the installation is removed.
struct Loss {
  std::string kind;       ///< "gpus", "usage", "keys", "log", "gate", "records" or "charter"
  std::string text;       ///< What it is, and how to keep it, in English sentences.
  Translated translated;  ///< The same text in every language.
};

/// True if remove_installation was interrupted in this directory.
[[nodiscard]] bool is_being_uninstalled(const Directory& directory);

/// Changes nothing. It returns none after an interrupted removal, which was already confirmed.
/// Errors: errc::installation_none, those of read_settings.
[[nodiscard]] Outcome<std::vector<Loss>> find_losses(const Directory& directory);

/// Deletes the files of a stopped installation, and then its directory if that is empty. Backups
/// and files that Daymark did not create stay, and their names are returned. It is safe to repeat
/// after an interruption. Errors: errc::installation_none, errc::folder_locked if the installation
/// or its device gate is running, errc::file_not_written, those of read_settings.
[[nodiscard]] Outcome<std::vector<std::string>> remove_installation(const Directory& directory);

}  // namespace daymark::installation
