// Names the person behind a command that runs as root, for the gate's log.
#pragma once

#include <cstdlib>
#include <string>

namespace daymark::cli {

[[nodiscard]] inline std::string calling_user() {
  const char* const name = std::getenv("SUDO_USER");  // NOLINT(concurrency-mt-unsafe)
  return name == nullptr || *name == '\0' ? "root" : name;
}

}  // namespace daymark::cli
