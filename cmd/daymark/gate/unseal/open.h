// daymark gate unseal --grant: decrypts data to disk, or into memory for one program.
#pragma once

#include <string>
#include <vector>

#include "common/governor_access.h"
#include "common/session.h"

#include "daymark/base/bytes.h"

namespace daymark::cli {

struct UnsealOptions {
  std::string sealed;
  std::vector<Byte> grant;  ///< The content of the grant file.
  GovernorAccess governor;
  std::string out;
  std::vector<std::string> command;  ///< Replaces `out`.
  std::string room = "50%";          ///< Size limit of the directory in memory.
  std::string notice = "30s";        ///< Time between SIGTERM and SIGKILL.
  bool keep_key = false;
  bool pass_status = false;
};

/// Writes all of the data or nothing, and never replaces an existing file.
[[nodiscard]] Outcome<Exit> unseal_to(const UnsealOptions& options, const Session& session);

/// Only the program and its descendants can see the data, which is gone when they exit. Root on the
/// host can still copy it.
[[nodiscard]] Outcome<Exit> unseal_for(const UnsealOptions& options, const Session& session);

}  // namespace daymark::cli
