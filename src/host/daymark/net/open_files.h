// The limit on open files, for programs that hold many connections.
#pragma once

#include <algorithm>
#include <cstddef>

#include <sys/resource.h>

namespace daymark::net {

/// Raises the limit on open files if necessary, and returns how many connections fit below it.
[[nodiscard]] inline std::size_t connections_that_fit(std::size_t wanted) {
  constexpr rlim_t other_files = 256;
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return wanted;
  const rlimit raised{std::clamp<rlim_t>(wanted + other_files, files.rlim_cur, files.rlim_max),
                      files.rlim_max};
  if (::setrlimit(RLIMIT_NOFILE, &raised) == 0) files = raised;
  return std::min<rlim_t>(wanted, files.rlim_cur - std::min(other_files, files.rlim_cur / 2));
}

}  // namespace daymark::net
