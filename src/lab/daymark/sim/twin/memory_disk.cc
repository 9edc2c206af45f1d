#include "daymark/sim/twin/memory_disk.h"

#include "daymark/base/errors.h"

namespace daymark::twin {

Outcome<std::vector<Byte>> MemoryDisk::read(const std::string& name) {
  const auto found = files_.find(name);
  if (found == files_.end()) return refuse(errc::file_not_opened, name);
  return found->second;
}

Outcome<void> MemoryDisk::write(const std::string& name, ByteView content) {
  files_[name].assign(content.begin(), content.end());
  return {};
}

Outcome<void> MemoryDisk::write_soon(const std::string& name, ByteView content) {
  return write(name, content);
}

Outcome<void> MemoryDisk::append(const std::string& name, ByteView content) {
  std::vector<Byte>& file = files_[name];
  file.insert(file.end(), content.begin(), content.end());
  return {};
}

Outcome<void> MemoryDisk::sync() {
  return {};
}

Outcome<void> MemoryDisk::remove(const std::string& name) {
  files_.erase(name);
  const std::string folder = name + "/";
  std::erase_if(files_, [&](const auto& file) { return file.first.starts_with(folder); });
  return {};
}

Outcome<std::vector<std::string>> MemoryDisk::list(const std::string& folder) {
  const std::string prefix = folder + "/";
  std::vector<std::string> out;
  for (auto file = files_.lower_bound(prefix); file != files_.end(); ++file) {
    if (!file->first.starts_with(prefix)) break;
    const std::string rest = file->first.substr(prefix.size());
    const std::string name = rest.substr(0, rest.find('/'));
    if (out.empty() || out.back() != name) out.push_back(name);
  }
  return out;
}

bool MemoryDisk::exists(const std::string& name) {
  const std::string prefix = name + "/";
  const auto inside = files_.lower_bound(prefix);
  return files_.contains(name) || (inside != files_.end() && inside->first.starts_with(prefix));
}

}  // namespace daymark::twin
