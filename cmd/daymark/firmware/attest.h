// daymark firmware attest: a party says that it built an image from source itself.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_firmware_attest(CLI::App& family, Session& session);

}  // namespace daymark::cli
