// A problem that the health checks found in an installation.
#pragma once

#include <array>
#include <string>
#include <string_view>

#include "daymark/base/phrase.h"

namespace daymark::health {

/// The checks, in the order in which their problems are printed: causes come before their effects.
enum class Check : unsigned char {
  service,
  disk,
  ports,
  keys,
  clock,
  driver,
  authority,
  credential,
  log,
  witnesses,
  mirrors,
  beacons,
  licences,
  gpus,
  agent,
  backup,
  gate,
  expiry,
  hosts,
  watcher,
};

/// These names appear in JSON output and in metrics, so they must not change.
inline constexpr std::array<std::string_view, 20> check_names{
    "service",    "disk",   "ports",     "keys",    "clock",   "driver",   "authority",
    "credential", "log",    "witnesses", "mirrors", "beacons", "licences", "gpus",
    "agent",      "backup", "gate",      "expiry",  "hosts",   "watcher"};

[[nodiscard]] constexpr std::string_view name_of(Check check) {
  return check_names.at(static_cast<std::size_t>(check));
}

/// All texts are safe to print.
struct Problem {
  Check check = Check::service;
  std::string subject;  ///< The GPU, file or address concerned. It may be empty.
  Translated text;
  Translated fix;
};

}  // namespace daymark::health
