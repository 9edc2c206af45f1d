// daymark seal DATA: encrypts files, and leaves the key with their owner.
#pragma once

#include <string>

#include "common/session.h"

namespace daymark::cli {

struct SealOptions {
  std::string data;
  std::string policy;
  std::string out;  ///< default: beside the data, ending in .sealed
  std::string key;  ///< default: beside `out`, ending in .key
};

[[nodiscard]] Outcome<Exit> seal_data(const SealOptions& options, const Session& session);

}  // namespace daymark::cli
