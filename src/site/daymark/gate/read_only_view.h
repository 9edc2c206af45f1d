// Makes a directory read-only for this process and its future children. Needs root on Linux.
#pragma once

#include <string>

#include "daymark/base/failure.h"

namespace daymark::gate {

/// Moves the calling thread into a new mount namespace, which lasts until its last process exits.
/// Processes outside it can still change the directory, and root inside it can undo the mount.
/// Errors: errc::gate_model_writable.
[[nodiscard]] Outcome<void> hold_read_only(const std::string& path);

}  // namespace daymark::gate
