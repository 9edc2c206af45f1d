#include "daymark/dossier/evidence_directory.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/staging_directory.h"
#include "daymark/dossier/errors.h"

namespace daymark::dossier {

namespace {

namespace fs = std::filesystem;

constexpr const char* copy_extension = ".files";

bool is_skipped(const fs::path& path) {
  const bool is_copy = path.extension() == copy_extension && path_exists(path / checksums_file);
  return is_copy || path.filename().string().starts_with('.');
}

}  // namespace

Outcome<Folder> open_evidence(const std::string& path) {
  Folder out;
  std::error_code error;
  fs::recursive_directory_iterator files(path, error);
  if (error) return refuse(errc::file_not_opened, path, error.message());
  std::error_code none;
  for (const fs::recursive_directory_iterator end; !error && files != end; files.increment(error)) {
    if (is_skipped(files->path())) {
      files.disable_recursion_pending();
    } else if (files->is_regular_file(none)) {
      out.files.push_back(files->path().lexically_relative(path).string());
    }
  }
  if (error) return refuse(errc::file_not_opened, path, error.message());
  std::ranges::sort(out.files);
  out.read = [path](const std::string& name) {
    return read_file((fs::path(path) / name).string(), file_size_max);
  };
  return out;
}

Outcome<void> check_not_sent(const std::string& file, const std::string& page) {
  std::error_code none;
  const fs::path target = fs::weakly_canonical(fs::absolute(file), none);
  const fs::path sent = fs::weakly_canonical(fs::absolute(page), none);
  const std::string copy = fs::path(sent).replace_extension(copy_extension).string() + "/";
  if (target == sent || target.string().starts_with(copy))
    return refuse(errc::dossier_todo_sent, file);
  return {};
}

Outcome<std::string> write_evidence(const Dossier& dossier, const Request& request,
                                    const Folder& evidence, const std::string& page,
                                    const std::function<Outcome<void>()>& write_page) {
  const fs::path folder = fs::path(page).replace_extension(copy_extension);
  std::error_code error;
  if (fs::exists(folder, error) && !fs::exists(folder / checksums_file, error)) {
    return refuse(errc::dossier_foreign_folder, folder.string());
  }
  DAYMARK_TRY(const StagingDirectory staging, StagingDirectory::make(folder.string()));
  const auto write = [&](const std::string& name, ByteView content) -> Outcome<void> {
    const fs::path target = fs::path(staging.path()) / name;
    DAYMARK_CHECK(make_folder(target.parent_path().string()));
    return write_file(target.string(), content);
  };
  DAYMARK_CHECK(copy_evidence(dossier, request, evidence, write));
  DAYMARK_CHECK(write_page());
  fs::remove_all(folder, error);
  fs::rename(staging.path(), folder, error);
  if (error) return refuse(errc::file_not_written, folder.string(), error.message());
  return folder.string();
}

}  // namespace daymark::dossier
