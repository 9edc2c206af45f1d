// The digest of a file of any size.
#pragma once

#include <atomic>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/crypto/ports.h"

namespace daymark::crypto {

/// The SHA-256 of an open file, which is read in chunks without changing its offset. `path` is used
/// in errors. Errors: errc::file_not_read, also if `stop` is set meanwhile.
[[nodiscard]] Outcome<Digest> sha256_of_file(int file, const std::string& path,
                                             const std::atomic<bool>* stop = nullptr);

}  // namespace daymark::crypto
