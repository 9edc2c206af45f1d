// The option --profile of the commands that write a charter.
#pragma once

#include <string>

#include "common/session.h"

#include "daymark/order/charter/owner_profile.h"

namespace daymark::cli {

/// `owner_controlled` must outlive the command. `remark` is appended to the help text.
inline CLI::Option* add_profile_option(CLI::App& command, bool& owner_controlled,
                                       const std::string& remark = {}) {
  return command
      .add_option_function<std::string>(
          "--profile", [&owner_controlled](const std::string&) { owner_controlled = true; },
          "Charter profile. With owner-controlled, every suspension, policy, firmware order and "
          "amendment needs the owner, and GPUs return to observe-only mode if licences stop "
          "arriving" +
              remark)
      ->check(CLI::IsMember({order::owner_profile_name}));
}

}  // namespace daymark::cli
