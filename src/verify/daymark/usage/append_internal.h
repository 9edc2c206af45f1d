// Appends to files that only grow, and reads them in parts.
#pragma once

#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::usage {

/// Whether an append waits until its bytes are on the disk.
enum class Durability : unsigned char { now, later };

/// Appends to the file, which only its owner can read. A full disk may leave a partial write.
/// Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> append_to_file(const std::string& path, ByteView content,
                                           Durability durability = Durability::now);

/// Reads parts of a file that grows for years. A missing file counts as empty. Not thread-safe.
/// Errors: errc::file_not_read.
class FileParts {
 public:
  [[nodiscard]] static Outcome<FileParts> open(const std::string& path);

  /// The size when the file was opened.
  [[nodiscard]] std::size_t size() const { return size_; }

  /// Returns fewer bytes if the file ends sooner.
  [[nodiscard]] Outcome<std::vector<Byte>> read(std::size_t offset, std::size_t length) const;

 private:
  struct Closer {
    void operator()(std::FILE* file) const;
  };

  std::string path_;
  std::size_t size_ = 0;
  std::unique_ptr<std::FILE, Closer> file_;
};

}  // namespace daymark::usage
