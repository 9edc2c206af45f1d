// The rows of docs/design/threat-model.md, in its order, by the names that stand before them there.
// A test holds both lists together, so that no row is left out in silence.
#pragma once

#include <span>
#include <string_view>

namespace daymark::threats {

struct Threat {
  std::string_view name;
  std::string_view attack;    ///< in a few words
  std::string_view unplayed;  ///< why nothing here plays it, or not all of it; empty: it is played
  std::string_view test;      ///< what holds it instead
};

[[nodiscard]] std::span<const Threat> threat_list();

}  // namespace daymark::threats
