// The entries of docs/design/threat-model.md, with the same names and in the same order. A test
// compares the two lists so that no entry is omitted by accident.
#pragma once

#include <span>
#include <string_view>

namespace daymark::threats {

struct Threat {
  std::string_view name;
  std::string_view attack;    ///< a short description
  std::string_view unplayed;  ///< why it is not fully simulated; empty if it is
  std::string_view test;      ///< the test that covers it instead
};

[[nodiscard]] std::span<const Threat> threat_list();

}  // namespace daymark::threats
