// Turns the options of `daymark up` into an installation. The first start creates it or joins a
// fleet. Later starts check that the options still agree with it.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// An empty value means that the option was not given.
struct SetupOptions {
  std::string listen;    ///< HOST:PORT
  std::string chips;     ///< As for choose_chips.
  std::string location;  ///< LAT,LON
  std::string parties;   ///< A directory of public keys. If empty, all keys are generated here.
  std::string join;      ///< A join token, or a file that contains one.
  std::string role = "host";
  Language language = Language::english;
};

/// Returns the installation's settings, creating the installation if necessary. GPUs that were
/// added to the machine since the last start are added to the settings. Errors:
/// errc::installation_other if an option contradicts the existing installation, errc::usage_wrong,
/// errc::installation_port, those of create_installation and join_fleet.
[[nodiscard]] Outcome<Settings> open_or_create(const Directory& directory,
                                               const SetupOptions& options, UnixMillis now,
                                               Random& random);

}  // namespace daymark::installation
