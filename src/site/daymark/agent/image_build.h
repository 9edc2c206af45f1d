// Builds a firmware image reproducibly from source.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"

namespace daymark::agent {

struct ImageSource {
  std::string directory = ".";  ///< Contains script/firmware, firmware/ and src/.
  std::string machine = "rv64";
  std::string part = "governor";  ///< Or "first_stage".
};

/// Returns the image as it is written to a chip's flash.
///
/// The sources are copied to a temporary directory, where script/firmware runs without a compiler
/// cache and with only four environment variables. The same sources, compiler and libsodium give
/// the same bytes on any machine. libsodium is taken from build/libsodium in the source directory,
/// where script/bootstrap puts it. Errors: errc::file_not_read, errc::file_not_written;
/// errc::agent_image_not_built with the end of the build's output.
[[nodiscard]] Outcome<std::vector<Byte>> build_image(const ImageSource& source);

}  // namespace daymark::agent
