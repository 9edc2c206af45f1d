// The subcommands of `daymark up`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

/// The most machines that one join token admits.
inline constexpr unsigned machines_max = 100'000;

/// Adds `address` and `rotate-tls`.
void add_up_address(CLI::App& up, Session& session);
void add_up_token(CLI::App& up, Session& session);

}  // namespace daymark::cli
