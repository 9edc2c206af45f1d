// Signs what a fleet that only meters needs from its parties, whose keys are all on this machine.
#pragma once

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// Admits the GPUs of hosts that have joined with a token, and renews the charter when that is due.
/// It does nothing on a joined machine, or under a charter that permits any restriction. Errors:
/// those of the keys and of the client.
[[nodiscard]] Outcome<void> maintain_metering_fleet(const Directory& directory,
                                                    const Context& context, UnixMillis now,
                                                    Random& random);

}  // namespace daymark::installation
