// Options and files of `daymark evidence verify` for statements of TPMs and described hosts.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/base/failure.h"
#include "daymark/evidence/question.h"

namespace daymark::cli {

/// What stands in files of its own; empty where it is not given.
struct TpmFiles {
  std::string signature;
  std::string key;
  std::string pcrs;
  std::string event_log;
  std::string endorsement;
  std::string authorities;
  std::string enrolment;
  std::string maker;
  std::string activation;
  std::string challenger;
  std::string reference;
  std::string quote;
};

void add_tpm_options(CLI::App& command, TpmFiles& files);

/// Puts what the files hold into the question. Errors: those of reading them.
[[nodiscard]] Outcome<void> read_tpm_files(const TpmFiles& files, evidence::Question& question);

}  // namespace daymark::cli
