// Turns an installation from one that observes into one that licenses.
#pragma once

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// Whether licences are issued: it has terms.
[[nodiscard]] bool is_enforcing(const Directory& folder);

/// Writes terms.json and rules.json, unless they are there: licences of a week for clusters of all
/// chips. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> enforce(const Directory& folder, std::size_t chips);

/// An earlier release wrote a rules.json that signed no denial, and so no batch that held one. This
/// adds "denials" to such a file; one that its owner rewrote stays. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> upgrade_rules(const Directory& folder);

/// When the terms of the chips' licences begin, the first of them (PROTOCOL §2.4); 0 where some
/// chip has no licence yet.
[[nodiscard]] UnixMillis limited_from(const Context& context);

}  // namespace daymark::installation
