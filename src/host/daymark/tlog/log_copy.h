// Copies a log's directory while the log is running.
#pragma once

#include <string>

#include "daymark/base/failure.h"

namespace daymark::tlog {

/// Afterwards, `to` opens as a TiledStore with every entry that was durable before the call.
/// Errors: errc::file_not_written, errc::file_not_read if the log moves its journal into tiles
/// faster than it can be copied.
[[nodiscard]] Outcome<void> copy_log(const std::string& from, const std::string& to);

}  // namespace daymark::tlog
