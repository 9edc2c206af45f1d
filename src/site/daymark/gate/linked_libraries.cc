#include "daymark/gate/linked_libraries.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <link.h>

#include "daymark/base/errors.h"
#include "daymark/gate/errors.h"
#include "daymark/os/process.h"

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

/// Omits LD_PRELOAD and similar variables, which belong to the caller and not to the program.
std::vector<std::string> linker_environment() {
  const char* const directories = std::getenv("LD_LIBRARY_PATH");  // NOLINT(concurrency-mt-unsafe)
  if (directories == nullptr) return {};
  return {"LD_LIBRARY_PATH=" + std::string(directories)};
}

Outcome<os::ProcessOutput> run_linker(const std::string& option, const std::string& program) {
  return os::run_and_capture(
      {.arguments = {own_linker(), option, program}, .environment = linker_environment()},
      errc::gate_libraries_unknown);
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
  DAYMARK_TRY(const os::ProcessOutput verified, run_linker("--verify", program));
  // Status 1 means that the program is static or not for this linker. ldd makes the same check.
  constexpr int is_static = 1;
  if (verified.status == is_static) return {};
  DAYMARK_TRY(const os::ProcessOutput answer, run_linker("--list", program));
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
