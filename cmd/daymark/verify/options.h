// The options with which a user says what to trust, for the commands that verify evidence.
#pragma once

#include <optional>
#include <string>

#include "common/session.h"

#include "daymark/bundle/verify.h"
#include "daymark/evidence/question.h"

namespace daymark::cli {

CLI::Option* add_simulation_root_option(CLI::App& command, std::string& file);
void add_ascend_root_option(CLI::App& command, std::string& file);

/// Parses a hexadecimal nonce. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<evidence::Challenge> challenge_argument(const std::string& option,
                                                              const std::string& text);

/// Adds --trust for a command whose only trust anchor is a charter.
void add_trust_option(CLI::App& command, std::string& fingerprint);

/// Parses the charter's fingerprint in --trust, which may be empty. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<std::optional<Digest>> trust_argument(const std::string& text);

/// A proof that is only consistent, because no charter was trusted, gives Exit::not_done.
[[nodiscard]] Exit exit_of_result(bundle::BundleResult result);

}  // namespace daymark::cli
