// Files that only grow.
#pragma once

#include <string>

#include "daymark/base/failure.h"

namespace daymark::usage {

/// Whether an append waits until its bytes are on the disk.
enum class Durability : unsigned char { now, later };

/// Writes at the end of the file, which is made for its owner alone, and syncs. A full disk may
/// leave a part. Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> append_to_file(const std::string& path, ByteView content,
                                           Durability durability = Durability::now);

}  // namespace daymark::usage
