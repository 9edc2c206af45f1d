// The precompiled header of the command line: pch.h and CLI11.
#pragma once

#include "pch.h"
#include <CLI/CLI.hpp>

#ifdef DAYMARK_PCH_CODEGEN
namespace daymark::pch_instances {

template <class... Values>
void use_options(CLI::App& app, Values... values) {
  (app.add_option("", values, ""), ...);
}

/// Instantiates the option types that most commands have; see pch_instances.h.
inline void use_command_line(CLI::App& app, bool& flag) {
  use_options(app, std::string(), std::vector<std::string>(), 1, 1U, 1L, 1UL, 1.0, std::uint16_t());
  app.add_flag("", flag, "")->check(CLI::Range(1, 1))->check(CLI::Range(1UL, 1UL));
  app.add_flag("")->check(CLI::Range(1.0, 1.0))->check(CLI::IsMember({""}));
}

}  // namespace daymark::pch_instances
#endif
