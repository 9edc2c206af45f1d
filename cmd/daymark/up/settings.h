// What `daymark up` was told, and what a new installation is made from.
#pragma once

#include <string>

#include "daymark/base/error_table.h"
#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::cli {

struct UpOptions {
  std::string folder;
  std::string listen;
  std::string chips;
  std::string place;
  std::string parties;  ///< folder of public keys; empty: all keys are made here
  std::string join;     ///< a token, or a file that holds one
  std::string duty = "host";
  std::string figures;  ///< these three are `host run`'s
  std::string exporter;
  std::string period;
  bool enforce = false;
  bool ephemeral = false;
  bool detach = false;
  bool no_browser = false;
  Language language = Language::english;
};

/// Those of the folder, which is made where it has none. Errors: errc::installation_other where the
/// folder was made otherwise, errc::usage_wrong, errc::installation_port, those of found and
/// join_fleet.
[[nodiscard]] Outcome<installation::Settings> open_settings(const installation::Directory& folder,
                                                            const UpOptions& options,
                                                            UnixMillis now, Random& random);

/// As it lies in the folder. Errors: those of read_text and parse_settings.
[[nodiscard]] Outcome<installation::Settings> read_settings(const installation::Directory& folder);

}  // namespace daymark::cli
