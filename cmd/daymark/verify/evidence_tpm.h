// The options of `daymark verify evidence` for TPM statements and host descriptions.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/evidence/input_files.h"

namespace daymark::cli {

void add_tpm_options(CLI::App& command, evidence::TpmFiles& files);

}  // namespace daymark::cli
