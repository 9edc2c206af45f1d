#include "daymark/node/installation/logs.h"

#include <filesystem>

namespace daymark::installation {

void rotate_logs(const Directory& directory, std::uintmax_t size_max) {
  namespace fs = std::filesystem;
  std::error_code error;
  for (const fs::directory_entry& file : fs::directory_iterator(directory.logs(), error)) {
    if (file.path().extension() != ".log" || file.file_size(error) <= size_max || error) continue;
    fs::copy_file(file, file.path().string() + ".1", fs::copy_options::overwrite_existing, error);
    fs::resize_file(file, 0, error);
  }
}

}  // namespace daymark::installation
