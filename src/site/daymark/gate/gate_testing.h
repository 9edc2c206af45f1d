// Programs for the gate's tests to run.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/order/content_writer.h"

namespace daymark::gate::testing {

/// A temporary directory with a program called "trainer". It is a copy of the shell, so a test can
/// pass it a script.
class Workshop {
 public:
  Workshop();
  Workshop(const Workshop&) = delete;
  Workshop& operator=(const Workshop&) = delete;
  ~Workshop();

  [[nodiscard]] std::string path(const std::string& name) const {
    return (folder_ / name).string();
  }

  [[nodiscard]] std::string trainer() const { return path("trainer"); }

  /// The command line that makes the trainer run `script`, with $D set to the directory.
  [[nodiscard]] std::vector<std::string> command(const std::string& script) const;

  /// The contents of a file, or an empty string if it does not exist.
  [[nodiscard]] std::string read(const std::string& name) const;
  void write(const std::string& name, const std::string& text) const;

  [[nodiscard]] bool has(const std::string& name) const;
  /// Waits up to ten seconds for a file to appear.
  [[nodiscard]] bool wait_for(const std::string& name) const;

 private:
  std::filesystem::path folder_;
};

[[nodiscard]] Digest digest_of_file(const std::string& path);

/// Encodes the programs as a policy order does.
[[nodiscard]] std::vector<Byte> encoded_list(const std::vector<order::Program>& programs);

/// Whether the process exists and is not a zombie.
[[nodiscard]] bool is_running(long pid);

}  // namespace daymark::gate::testing
