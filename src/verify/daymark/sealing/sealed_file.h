// Reads sealed data, and the files that go with it, from disk.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"
#include "daymark/sealing/sealed_data.h"

namespace daymark::sealing {

/// A sealed file that is open for reading.
struct SealedFile {
  std::string path;
  net::Descriptor file;  ///< Positioned after the header.
  FoundHeader found;

  /// Reads the encrypted chunks in order. This object must outlive the result.
  [[nodiscard]] Source chunks() const;
};

/// Errors: errc::file_not_opened, errc::file_not_read, errc::sealing_form.
[[nodiscard]] Outcome<SealedFile> open_sealed(const std::string& path);

/// Reads a request or a grant into memory. A file larger than `limit` must be of another kind, so
/// it is reported as errc::sealing_form. Other errors: those of read_file.
[[nodiscard]] Outcome<std::vector<Byte>> read_sealing_file(const std::string& path,
                                                           std::size_t limit);

/// Replaces the extension of `path`: "data.sealed" and ".key" give "data.key".
[[nodiscard]] std::string with_extension(const std::string& path, const char* extension);

}  // namespace daymark::sealing
