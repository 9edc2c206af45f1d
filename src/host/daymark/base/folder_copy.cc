#include "daymark/base/folder_copy.h"

#include <filesystem>

#include "daymark/base/errors.h"

namespace daymark {

Outcome<void> copy_folder(const std::string& from, const std::string& to, OnCopied existing) {
  namespace fs = std::filesystem;
  std::error_code failed;
  if (!fs::exists(from, failed)) return {};
  fs::create_directories(to, failed);
  const auto options = existing == OnCopied::keep ? fs::copy_options::skip_existing
                                                  : fs::copy_options::overwrite_existing;
  // A recursive iterator would end the whole walk at a directory that has just been removed.
  const auto is_error = [&] { return failed && failed != std::errc::no_such_file_or_directory; };
  for (fs::directory_iterator at(from, failed), end; at != end; at.increment(failed)) {
    const fs::path target = fs::path(to) / at->path().filename();
    if (at->is_directory(failed)) {
      fs::create_directories(target, failed);
      if (!at->is_symlink(failed)) DAYMARK_CHECK(copy_folder(at->path(), target, existing));
      continue;
    }
    fs::copy_file(at->path(), target, options, failed);
    if (is_error()) return refuse(errc::file_not_written, target.string(), failed.message());
  }
  if (is_error()) return refuse(errc::file_not_written, to, from + ": " + failed.message());
  return {};
}

}  // namespace daymark
