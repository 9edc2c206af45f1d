#include <algorithm>
#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/evidence/cvm/collateral.h"
#include "daymark/evidence/cvm/errors.h"

namespace daymark::evidence::cvm {

namespace {

Outcome<void> add_directory(const std::string& directory, Collateral& out) {
  std::vector<std::string> files;
  std::error_code failed;
  std::error_code ignored;
  std::size_t entries = 0;
  for (std::filesystem::recursive_directory_iterator at(directory, failed), end;
       !failed && at != end; at.increment(failed)) {
    if (++entries > collateral_files_max) return refuse(errc::collateral_files, directory);
    if (at->is_regular_file(ignored)) {
      files.push_back(at->path());
    } else if (at->is_symlink(ignored) || !at->is_directory(ignored)) {
      out.skipped_files.push_back(at->path());
    }
  }
  if (failed) return refuse(errc::file_not_read, directory, failed.message());
  std::ranges::sort(files);
  for (const std::string& file : files) {
    const auto content = read_file(file, collateral_file_max);
    if (!content || !out.add(file, *content, CollateralSource::collection))
      out.skipped_files.push_back(file);
  }
  return {};
}

}  // namespace

Outcome<Collateral> read_collateral(std::span<const std::string> paths) {
  Collateral out;
  for (const std::string& path : paths) {
    if (std::error_code ignored; std::filesystem::is_directory(path, ignored)) {
      DAYMARK_CHECK(add_directory(path, out));
      continue;
    }
    DAYMARK_TRY(const auto content, read_file(path, collateral_file_max));
    DAYMARK_CHECK(about(out.add(path, content), path));
  }
  return out;
}

}  // namespace daymark::evidence::cvm
