#include "daymark/gate/code_scanner.h"

#include <filesystem>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include "daymark/base/file.h"
#include "daymark/os/proc_fs.h"

namespace daymark::gate {

namespace {

/// Checks that the file is regular before opening it, because opening a device can have effects.
net::Descriptor open_regular(const std::string& path) {
  const net::Descriptor place(::open(path.c_str(), O_PATH | O_CLOEXEC));
  struct stat status{};
  if (!place.is_open() || ::fstat(place.get(), &status) != 0 || !S_ISREG(status.st_mode)) {
    return {};
  }
  return net::Descriptor(
      ::open(fmt::format("/proc/self/fd/{}", place.get()).c_str(), O_RDONLY | O_CLOEXEC));
}

/// Whether `file` is the file behind the mapping. On some file systems, stat and the maps file
/// report different numbers, so we map the file and look it up in our own maps file.
bool is_listed_as(const net::Descriptor& file, const MappedCode& code) {
  constexpr std::size_t page = 4096;
  void* const here = ::mmap(nullptr, page, PROT_READ, MAP_PRIVATE, file.get(), 0);
  if (here == MAP_FAILED) return false;
  const auto maps = read_text("/proc/self/maps");
  ::munmap(here, page);
  if (!maps) return false;
  // A line looks like "7f12…-7f13… r--p 00000000 fd:01 1234   /usr/lib/…".
  const std::string begin = fmt::format("{:x}-", reinterpret_cast<std::uintptr_t>(here));
  const std::string file_name = fmt::format(" {} {} ", code.device, code.inode);
  const std::size_t at = maps->find(begin);
  if (at == std::string::npos) return false;
  const std::string line = maps->substr(at, maps->find('\n', at) - at);
  return line.find(file_name) != std::string::npos;
}

/// Opens the file behind a mapping. Root can use map_files, even if the file was renamed or
/// deleted. Other users open it by path, provided that the path still leads to the same file.
net::Descriptor open_code(pid_t process, const MappedCode& code) {
  const os::ProcFs proc;
  net::Descriptor file = open_regular(proc.path(process, "map_files/" + code.range()));
  if (file.is_open() || code.is_deleted) return file;
  file = open_regular(proc.path(process, "root" + code.path));
  if (!file.is_open()) file = open_regular(code.path);
  return file.is_open() && is_listed_as(file, code) ? std::move(file) : net::Descriptor();
}

}  // namespace

std::optional<std::vector<SeenCode>> CodeScanner::look(const std::atomic<bool>& stop) {
  before_ = std::exchange(now_, {});
  memory_.clear();
  for (const ProcessLine& process : processes_.look()) {
    look_at(process.id, stop);
    if (stop) return std::nullopt;
  }
  std::vector<SeenCode> out = memory_;
  out.reserve(out.size() + now_.size());
  for (const auto& [name, code] : now_)
    out.push_back(code);
  return out;
}

void CodeScanner::look_at(pid_t process, const std::atomic<bool>& stop) {
  const os::ProcFs proc;
  const auto maps = proc.read(process, "maps");
  if (!maps) {
    // Either the process has just exited, or it is running and we may not read its mappings.
    const std::string program = proc.link(process, "exe");
    const bool runs = std::filesystem::exists(proc.path(process, "stat"));
    if (runs) memory_.push_back({CodeKind::unread, program, {}, process});
    return;
  }
  bool has_memory = false;
  for (const MappedCode& code : parse_mapped_code(*maps)) {
    if (code.inode == 0) {
      has_memory = true;
    } else {
      add_file(process, code, stop);
    }
  }
  if (has_memory) {
    memory_.push_back({CodeKind::memory, proc.link(process, "exe"), {}, process});
  }
}

void CodeScanner::add_file(pid_t process, const MappedCode& code, const std::atomic<bool>& stop) {
  const FileName name{code.device, code.inode};
  if (now_.contains(name) || stop) return;
  SeenCode seen{CodeKind::unread, code.path, {}, process};
  const net::Descriptor file = open_code(process, code);
  const auto digest = file.is_open() ? digests_.digest_of(file.get(), code.path, stop)
                                     : Outcome<Digest>(refuse(Errc{}, code.path));
  if (digest) {
    seen.kind = CodeKind::file;
    seen.digest = *digest;
  } else if (const auto earlier = before_.find(name); earlier != before_.end()) {
    // The file was deleted, for example by an upgrade. Its inode cannot be reused while it is
    // mapped.
    seen = earlier->second;
  }
  now_.emplace(name, std::move(seen));
}

}  // namespace daymark::gate
