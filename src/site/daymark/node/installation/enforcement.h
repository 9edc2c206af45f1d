// Switches an installation from observe-only mode to issuing licences.
#pragma once

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// True if the installation has licence terms, and therefore issues licences.
[[nodiscard]] bool is_enforcing(const Directory& directory);

/// Writes terms.json and rules.json unless they exist. The defaults are one-week licences whose
/// cluster limit is the number of GPUs. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> enforce(const Directory& directory, std::size_t chips);

/// An earlier release wrote a rules.json that never signed a denial, and so never signed a batch
/// that contained one. This adds "denials" to such a file, unless its owner has edited it. Errors:
/// errc::file_not_written.
[[nodiscard]] Outcome<void> upgrade_rules(const Directory& directory);

/// The earliest time at which a GPU's licence terms take effect (PROTOCOL §2.4), or 0 if any GPU
/// has no licence yet.
[[nodiscard]] UnixMillis limited_from(const Context& context);

}  // namespace daymark::installation
