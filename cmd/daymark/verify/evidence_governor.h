// Options of `daymark verify evidence` for a governor's attestation with its submodules, and
// `daymark evidence nonce`.
#pragma once

#include <string>
#include <vector>

#include "common/commands.h"

#include "daymark/evidence/question.h"

namespace daymark::cli {

struct GovernorFiles {
  std::string chip;                           ///< Chip ID in hexadecimal.
  std::string submodule_key;                  ///< Key file of the signer of tokens in submodules.
  std::string age;                            ///< "10m"
  std::vector<std::string> submodule_nonces;  ///< NAME=HEX
};

/// Parses a hexadecimal nonce. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<evidence::Challenge> challenge_argument(const std::string& option,
                                                              const std::string& text);

void add_governor_options(CLI::App& command, GovernorFiles& files);

/// Copies the options into `question`. Errors: errc::usage_wrong, those of reading a key.
[[nodiscard]] Outcome<void> read_governor_options(const GovernorFiles& files,
                                                  evidence::GovernorQuestion& question);

}  // namespace daymark::cli
