#include "daymark/gate/linked_libraries.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <fcntl.h>
#include <link.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/gate/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::gate {

namespace {

namespace fs = std::filesystem;

/// The dynamic linker that loaded this program, according to its ELF headers.
std::string own_linker() {
  std::string out;
  const auto take = [](dl_phdr_info* info, std::size_t /*size*/, void* to) {
    for (std::size_t i = 0; i < info->dlpi_phnum; ++i) {
      const auto& header = info->dlpi_phdr[i];
      if (header.p_type != PT_INTERP) continue;
      // NOLINTNEXTLINE(performance-no-int-to-ptr): the loader says where it put us as a number.
      const auto* const path = reinterpret_cast<const char*>(info->dlpi_addr + header.p_vaddr);
      *static_cast<std::string*>(to) = path;
    }
    return 1;  // The first object is the program itself.
  };
  ::dl_iterate_phdr(take, &out);
  return out;
}

struct LinkerAnswer {
  int status = -1;
  std::string text;  ///< both of its outputs
};

std::string read_all_of(const net::Descriptor& from) {
  std::string out;
  std::array<char, 4096> piece{};
  while (true) {
    const ssize_t size = ::read(from.get(), piece.data(), piece.size());
    if (size <= 0) return out;
    out.append(piece.data(), static_cast<std::size_t>(size));
  }
}

/// Omits LD_PRELOAD and similar variables, which belong to the caller and not to the program.
std::vector<std::string> linker_environment() {
  const char* const folders = std::getenv("LD_LIBRARY_PATH");  // NOLINT(concurrency-mt-unsafe)
  if (folders == nullptr) return {};
  return {"LD_LIBRARY_PATH=" + std::string(folders)};
}

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> out;
  out.reserve(texts.size() + 1);
  for (std::string& text : texts)
    out.push_back(text.data());
  out.push_back(nullptr);
  return out;
}

LinkerAnswer ask_linker(const std::string& linker, const std::string& how,
                        const std::string& program) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) return {};
  const net::Descriptor out(ends[0]);
  net::Descriptor in(ends[1]);
  std::vector<std::string> words{linker, how, program};
  std::vector<std::string> settings = linker_environment();
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, in.get(), STDOUT_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, in.get(), STDERR_FILENO);
  pid_t process = 0;
  const int failed = ::posix_spawn(&process, linker.c_str(), &actions, nullptr,
                                   pointers_to(words).data(), pointers_to(settings).data());
  ::posix_spawn_file_actions_destroy(&actions);
  in.reset();
  if (failed != 0) return {};
  LinkerAnswer answer{-1, read_all_of(out)};
  int status = 0;
  ::waitpid(process, &status, 0);
  if (WIFEXITED(status)) answer.status = WEXITSTATUS(status);
  return answer;
}

/// Extracts the path from "libc.so.6 => /lib/libc.so.6 (0x…)" or "/lib64/ld-linux-x86-64.so.2
/// (0x…)". Returns an empty string for other lines.
std::string path_in(std::string line) {
  constexpr std::string_view arrow = " => ";
  const std::size_t at = line.find(arrow);
  line.erase(0, at == std::string::npos ? line.find_first_not_of('\t') : at + arrow.size());
  const std::size_t end = line.rfind(" (0x");
  if (!line.starts_with('/') || end == std::string::npos) return {};
  return line.substr(0, end);
}

bool is_code(const fs::path& path) {
  constexpr std::string_view magic =
      "\x7f"
      "ELF";
  std::array<char, 4> first{};
  std::ifstream(path, std::ios::binary).read(first.data(), first.size());
  return std::string_view(first.data(), first.size()) == magic;
}

}  // namespace

Outcome<std::vector<std::string>> linked_libraries(const std::string& program) {
  const std::string linker = own_linker();
  // Status 1 means that the program is static or not for this linker. ldd makes the same check.
  constexpr int is_static = 1;
  if (ask_linker(linker, "--verify", program).status == is_static) return {};
  const LinkerAnswer answer = ask_linker(linker, "--list", program);
  std::vector<std::string> out;
  std::istringstream lines(answer.text);
  for (std::string line; std::getline(lines, line);) {
    const bool missing = line.ends_with("not found");
    if (answer.status != 0 || missing) {
      return refuse(errc::gate_libraries_unknown, program,
                    line.substr(line.find_first_not_of('\t')));
    }
    std::string path = path_in(std::move(line));
    if (!path.empty()) out.push_back(std::move(path));
  }
  if (out.empty()) return refuse(errc::gate_libraries_unknown, program);
  return out;
}

Outcome<std::vector<std::string>> code_files_in(const std::string& path) {
  std::error_code problem;
  if (fs::is_regular_file(path, problem)) return std::vector{path};
  std::vector<std::string> out;
  fs::recursive_directory_iterator at(path, problem);
  for (; !problem && at != fs::recursive_directory_iterator(); at.increment(problem)) {
    std::error_code ignored;
    const bool is_file = at->symlink_status(ignored).type() == fs::file_type::regular;
    if (is_file && is_code(at->path())) out.push_back(at->path().string());
  }
  if (problem) return refuse(errc::file_not_opened, path, problem.message());
  std::ranges::sort(out);
  return out;
}

}  // namespace daymark::gate
