// Keeps commands from overwriting a secret key or their own input.
#pragma once

#include <stdexcept>

#include "common/session.h"

namespace daymark::cli {

/// Thrown while the command line is parsed, so that the command never starts.
struct RefusedOutput : std::runtime_error {
  explicit RefusedOutput(Failure why) : runtime_error(why.subject), failure(std::move(why)) {}

  Failure failure;  ///< errc::file_exists
};

/// Makes every option of the command that names a file to write refuse a file that contains a
/// secret, that another argument names, or that is part of the installation. Links are followed.
/// Options with the usual names, such as --out and --csv, are covered in every command. Any other
/// must be listed in output_guard.cc, and tests/program/outputs.sh notices one that is not.
void guard_outputs(CLI::App& command, std::string_view words, const Session& session);

}  // namespace daymark::cli
