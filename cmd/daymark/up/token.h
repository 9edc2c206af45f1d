// daymark up token: lets another machine join this fleet, once.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_up_token(CLI::App& up, Session& session);

}  // namespace daymark::cli
