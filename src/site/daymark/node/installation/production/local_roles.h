// Works out which roles a charter gives to the keys on this machine.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/order/charter.h"

namespace daymark::installation {

/// True if law/keys/NAME.key can be read and the charter lists it, for a party, a witness, a mirror
/// or a beacon.
[[nodiscard]] bool is_key_in_use(const Directory& directory, const std::string& name,
                                 const order::Charter& charter);

/// The names of the charter's parties whose key or spare key is in law/keys.
[[nodiscard]] std::vector<std::string> held_parties(const Directory& directory,
                                                    const order::Charter& charter);

/// The files in law/keys that a witness, a mirror or the beacon of this machine needs
/// under the charter, and that are missing or cannot be read.
[[nodiscard]] std::vector<std::string> missing_service_keys(const Directory& directory,
                                                            const order::Charter& charter);

/// Maps the URL that the charter lists for each of the first machine's witnesses and mirrors to its
/// present URL, if the two differ because the machine's address has changed.
[[nodiscard]] std::map<std::string, std::string> moved_peers(const Directory& directory,
                                                             const Settings& settings,
                                                             const order::Charter& charter);

/// Saves the charter in force as law/current.charter, for use before the authority has started.
/// Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> save_current_charter(const Directory& directory,
                                                 const std::vector<Byte>& encoded);

/// The charter that was saved last, or else the first one. Errors: those of read_file.
[[nodiscard]] Outcome<std::vector<Byte>> read_current_charter(const Directory& directory);

}  // namespace daymark::installation
