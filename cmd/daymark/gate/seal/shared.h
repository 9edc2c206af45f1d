// What `daymark gate seal` and `daymark gate unseal` have in common.
#pragma once

#include <string>
#include <vector>

#include "common/data_files.h"
#include "verify/options.h"

#include "daymark/sealing/policy_file.h"

namespace daymark::cli {

/// Resolves a policy's zone with the built-in country borders.
[[nodiscard]] inline sealing::ZoneOf builtin_zones() {
  return sealing::zones_from(data_path("borders/countries.txt"));
}

/// Parses --nonce, which may be empty. Errors: errc::usage_wrong.
[[nodiscard]] inline Outcome<std::vector<Byte>> challenge_option(const std::string& text) {
  if (text.empty()) return std::vector<Byte>();
  DAYMARK_TRY(const evidence::Challenge challenge, challenge_argument("--nonce", text));
  return challenge.bytes();
}

}  // namespace daymark::cli
