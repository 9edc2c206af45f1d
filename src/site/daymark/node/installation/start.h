// Starts an installation: every part, each chip enrolled, and what commands need to know of it.
#pragma once

#include <functional>

#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/parts.h"

namespace daymark::installation {

struct StartPeers {
  supervisor::Supervisor* parts = nullptr;
  Clock* clock = nullptr;  ///< of the domain; may be stepped
  Random* random = nullptr;
  /// Lets real time pass; true once nobody waits for the start any more.
  std::function<bool(Millis)> pause;
};

/// Every part runs and every chip is enrolled afterwards, and client/context.json says where they
/// are. After an error some parts may run: the supervisor ends them. Errors:
/// errc::installation_part with the last line of what the part said, errc::installation_slow,
/// errc::interrupted, those of enrol_chip.
[[nodiscard]] Outcome<Context> start(const Directory& folder, const Settings& settings,
                                     PartOptions options, const StartPeers& peers);

}  // namespace daymark::installation
