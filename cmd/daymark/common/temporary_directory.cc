#include "common/temporary_directory.h"

#include <cstdlib>
#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::cli {

Outcome<ScratchFolder> ScratchFolder::make() {
  std::error_code none;
  std::string pattern = (std::filesystem::temp_directory_path(none) / "daymark-XXXXXX").string();
  if (::mkdtemp(pattern.data()) == nullptr) {
    return refuse(errc::file_not_written, pattern, net::os_error_text());
  }
  return ScratchFolder(std::move(pattern));
}

ScratchFolder::~ScratchFolder() {
  std::error_code none;
  if (!path_.empty()) std::filesystem::remove_all(path_, none);
}

}  // namespace daymark::cli
