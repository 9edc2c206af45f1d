#include "daymark/sim/supernode/output_directory.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/sim/supernode/errors.h"
#include "daymark/sim/supernode/page.h"
#include "daymark/sim/supernode/proof.h"

namespace daymark::supernode {

namespace {

namespace fs = std::filesystem;

std::string path_in(const std::string& directory, std::string_view name) {
  return (fs::path(directory) / name).string();
}

bool is_own_page(ByteView file) {
  const std::string_view begin = text_of(file.first(std::min<std::size_t>(file.size(), 512)));
  return begin.contains(page_generator);
}

/// Checks that writing `path` would not replace a file that something else wrote.
template <class IsOwn>
Outcome<void> check_free(const std::string& path, const IsOwn& is_own) {
  std::error_code none;
  if (!fs::exists(fs::symlink_status(path, none))) return {};
  const bool is_file = fs::is_regular_file(fs::symlink_status(path, none));
  const Outcome<std::vector<Byte>> content =
      is_file ? read_file(path, proof_size_max) : refuse(errc::supernode_folder, path);
  return content && is_own(*content) ? Outcome<void>{} : refuse(errc::supernode_folder, path);
}

Outcome<void> check_names(const std::string& directory) {
  DAYMARK_CHECK(check_free(path_in(directory, page_name), is_own_page));
  return check_free(path_in(directory, proof_name), is_proof_file);
}

/// Returns the outermost directory of the path that does not exist, or an empty path.
fs::path first_missing(const fs::path& directory) {
  fs::path out;
  for (fs::path at = directory; !at.empty() && !path_exists(at); at = at.parent_path()) {
    out = at;
    if (!at.has_relative_path()) break;
  }
  return out;
}

}  // namespace

Outcome<void> check_directory(const std::string& directory) {
  DAYMARK_CHECK(check_names(directory));
  std::error_code none;
  const fs::path made = first_missing(directory);
  const std::string trial = path_in(directory, ".supernode-trial");
  Outcome<void> out = make_folder(directory);
  if (out) out = write_text(trial, "x");
  fs::remove(trial, none);
  // Remove only empty directories, because another process may have started to use them.
  fs::path last = made.empty() ? fs::path() : fs::path(directory);
  while (!last.empty() && fs::remove(last, none))
    last = last == made ? fs::path() : last.parent_path();
  return out;
}

Outcome<void> write_result(const ScenarioResult& result, const std::string& directory) {
  DAYMARK_CHECK(check_names(directory));
  DAYMARK_CHECK(make_folder(directory));
  const std::string proof = path_in(directory, proof_name);
  if (result.proof.empty()) {
    std::error_code none;
    fs::remove(proof, none);
  } else {
    DAYMARK_CHECK(write_file(proof, result.proof));
  }
  return write_text(path_in(directory, page_name), render_page(result, proof));
}

}  // namespace daymark::supernode
