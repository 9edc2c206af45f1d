// Records an emergency opening of the kernel gate in the installation. The node service then adds
// it to each GPU's ledger and reports it to the authority.
#pragma once

#include "daymark/authority/protocol/gate_opening.h"
#include "daymark/base/random.h"
#include "daymark/node/installation/directory.h"

namespace daymark::permits {

/// The opening replaces the previous one. Errors: errc::file_not_written, and those of
/// installation::read_settings.
[[nodiscard]] Outcome<void> record_opening(const installation::Directory& directory,
                                           const authority::GateOpening& opening, Random& random);

/// Shortens the current opening, if there is one. The ledgers keep the time that was stated at its
/// start. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> record_opening_end(const installation::Directory& directory,
                                               UnixMillis now);

}  // namespace daymark::permits
