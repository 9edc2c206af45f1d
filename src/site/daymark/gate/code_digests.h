// A cache of file digests, so that a file that many processes map is hashed only once.
#pragma once

#include <atomic>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::gate {

/// Identifies one version of a file. The kernel updates `changed_ns` on every change, and a user
/// cannot set it back.
struct FileMark {
  std::uint64_t device = 0;
  std::uint64_t inode = 0;
  std::uint64_t size = 0;
  std::int64_t modified_ns = 0;
  std::int64_t changed_ns = 0;

  friend auto operator<=>(const FileMark&, const FileMark&) = default;
};

/// Not thread-safe.
class CodeDigests {
 public:
  /// `cache` is an optional file that stores digests for later jobs. It is ignored if it is
  /// missing, damaged or accessible to other users.
  explicit CodeDigests(std::string cache = {});

  /// Returns the digest of an open file. `path` is used only in errors. Errors:
  /// errc::file_not_read, which is also returned if `stop` is set during the read.
  [[nodiscard]] Outcome<Digest> digest_of(int file, const std::string& path,
                                          const std::atomic<bool>& stop);

  /// The number of cached digests.
  [[nodiscard]] std::size_t size() const { return digests_.size(); }

  /// Writes the cache file if there are new digests. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> save();

 private:
  void read(std::string_view text);

  std::string cache_;
  std::map<FileMark, Digest> digests_;
  bool is_changed_ = false;
};

}  // namespace daymark::gate
