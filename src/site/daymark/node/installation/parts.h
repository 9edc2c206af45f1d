// Builds the `daymark` command line for each service of an installation.
#pragma once

#include <string>
#include <vector>

#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/os/supervisor/supervisor.h"

namespace daymark::installation {

/// The options that all services share.
struct PartOptions {
  std::string program;     ///< The path of `daymark`.
  std::string clock_file;  ///< For simulations only. May be empty.
  std::string log_vkey;    ///< The verifier key of the fleet's log.
  bool licenses = false;   ///< Whether the authority issues licences.
  /// Extra arguments for `service host`.
  std::vector<std::string> host = {};  // NOLINT(readability-redundant-member-init)
};

/// Services stop from the last value to the first, because the signer and the host service depend
/// on the others.
enum class StopOrder : unsigned char { witness, authority, host, signer };

/// The witness, mirror or beacon of a machine that joined a fleet in that role.
[[nodiscard]] supervisor::Part helper_part(const Directory& directory, const Settings& settings,
                                           const PartOptions& options);
/// All services of such a machine, of which that is the first.
[[nodiscard]] std::vector<supervisor::Part> helper_parts(const Directory& directory,
                                                         const Settings& settings,
                                                         const PartOptions& options);
/// The witness, the mirrors, the beacon and the authority.
[[nodiscard]] std::vector<supervisor::Part> fleet_parts(const Directory& directory,
                                                        const Settings& settings,
                                                        const PartOptions& options);
/// The service that signs licences with the authority's key.
[[nodiscard]] supervisor::Part signer_part(const Directory& directory, const Settings& settings,
                                           const PartOptions& options);
/// The service that governs and meters all GPUs in this machine.
[[nodiscard]] supervisor::Part host_part(const Directory& directory, const Settings& settings,
                                         const PartOptions& options);

}  // namespace daymark::installation
