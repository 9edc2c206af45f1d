#include "common/data_files.h"

#include <filesystem>
#include <system_error>

#include "daymark/os/proc_fs.h"

namespace daymark::cli {

std::string data_path(const std::string& name) {
  std::error_code error;
  const std::filesystem::path program = os::own_executable();
  const std::filesystem::path installed =
      program.parent_path().parent_path() / "share" / "daymark" / name;
  if (!program.empty() && std::filesystem::exists(installed, error)) return installed.string();
  return std::string(DAYMARK_DATA_DIR) + "/" + name;
}

}  // namespace daymark::cli
