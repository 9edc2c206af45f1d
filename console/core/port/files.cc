#include "files.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"

namespace daymark::console {

namespace {

std::string key_of(const std::filesystem::path& file) {
  std::string out = file.lexically_normal().relative_path().string();
  if (out.ends_with('/')) out.pop_back();
  return out;
}

auto files_below(const std::filesystem::path& directory) {
  const std::string key = key_of(directory);
  constexpr char after_slash = '/' + 1;
  return std::ranges::subrange(memory_files().lower_bound(key + '/'),
                               memory_files().lower_bound(key + after_slash));
}

}  // namespace

std::map<std::string, std::vector<Byte>>& memory_files() {
  static std::map<std::string, std::vector<Byte>> files;
  return files;
}

}  // namespace daymark::console

namespace daymark {

Outcome<std::vector<Byte>> read_file(const std::string& path, std::size_t limit) {
  const auto found = console::memory_files().find(console::key_of(path));
  if (found == console::memory_files().end()) return refuse(errc::file_not_opened, path);
  if (found->second.size() > limit) return refuse(errc::file_too_large, path);
  return found->second;
}

Outcome<std::string> read_text(const std::string& path, std::size_t limit) {
  DAYMARK_TRY(const std::vector<Byte> content, read_file(path, limit));
  return std::string(text_of(content));
}

}  // namespace daymark

namespace std::filesystem {

using daymark::console::files_below;
using daymark::console::key_of;
using daymark::console::memory_files;

path absolute(const path& file) {
  return "/" / file;
}

file_status status(const path& file, error_code& error) {
  error.clear();
  if (memory_files().contains(key_of(file))) return file_status(file_type::regular);
  return file_status(files_below(file).empty() ? file_type::not_found : file_type::directory);
}

vector<directory_entry> directory_iterator(const path& directory, error_code& error) {
  error.clear();
  const size_t start = key_of(directory).size() + 1;
  vector<directory_entry> out;
  for (const auto& [name, content] : files_below(directory)) {
    path child = directory / name.substr(start, name.find('/', start) - start);
    if (out.empty() || out.back().name != child) out.push_back({std::move(child)});
  }
  return out;
}

recursive_directory_iterator::recursive_directory_iterator(const path& directory, error_code& error)
    : pending_(directory_iterator(directory, error)) {}

void recursive_directory_iterator::increment(error_code& error) {
  const path left = std::move(pending_.back().name);
  pending_.pop_back();
  if (exchange(descends_, true)) pending_.append_range(directory_iterator(left, error));
}

}  // namespace std::filesystem
