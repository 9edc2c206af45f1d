// The programs of an installation as command lines of `daymark`.
#pragma once

#include <string>
#include <vector>

#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/os/supervisor/supervisor.h"

namespace daymark::installation {

/// What every part is run with.
struct PartOptions {
  std::string program;     ///< path of `daymark`
  std::string clock_file;  ///< simulation only; may be empty
  std::string log_vkey;    ///< verifier key of the fleet's log
  bool licenses = false;   ///< whether licences are issued
  /// Further arguments of `host run`.
  std::vector<std::string> host = {};  // NOLINT(readability-redundant-member-init)
};

/// What carries for chips and signers ends first: it needs all others.
enum class StopOrder : unsigned char { witness, authority, host, signer };

/// The witness or beacon of a machine that joined a fleet as one.
[[nodiscard]] supervisor::Part helper_part(const Directory& folder, const Settings& settings,
                                           const PartOptions& options);
/// Witness, mirrors, beacon and authority.
[[nodiscard]] std::vector<supervisor::Part> fleet_parts(const Directory& folder,
                                                        const Settings& settings,
                                                        const PartOptions& options);
/// Signs licences by the authority's key.
[[nodiscard]] supervisor::Part signer_part(const Directory& folder, const Settings& settings,
                                           const PartOptions& options);
/// Governs and meters all chips of this machine.
[[nodiscard]] supervisor::Part host_part(const Directory& folder, const Settings& settings,
                                         const PartOptions& options);

}  // namespace daymark::installation
