// daymark unseal --grant: opens data to a file or folder, or for one program until the release
// ends.
#pragma once

#include <string>
#include <vector>

#include "common/governor_access.h"
#include "common/session.h"

#include "daymark/base/bytes.h"

namespace daymark::cli {

struct UnsealOptions {
  std::string sealed;
  std::vector<Byte> grant;  ///< the owner's answer
  GovernorAccess governor;
  std::string out;
  std::vector<std::string> command;  ///< in place of `out`
  std::string room = "50%";          ///< of the folder in memory that the command gets
  std::string notice = "30s";        ///< between asking it to end and ending it
  bool keep_key = false;
  bool pass_status = false;
};

/// Everything is there or nothing, and what is there stays.
[[nodiscard]] Outcome<Exit> unseal_to(const UnsealOptions& options, const Session& session);

/// The data lie in memory, where this program and what it starts alone see them, and are gone with
/// it. Whoever is root on the host can copy them meanwhile.
[[nodiscard]] Outcome<Exit> unseal_for(const UnsealOptions& options, const Session& session);

}  // namespace daymark::cli
