// What /proc says of the processes that send. Reads alone. Never a command line: it may hold
// secrets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>

namespace daymark::egress {

/// As a record names it (outflow::FlowKey).
struct ProcessLabel {
  std::string name;
  std::string program;
  std::string unit;
};

class Processes {
 public:
  /// `folder` is /proc, or one of a test's making.
  explicit Processes(std::string folder = "/proc") : folder_(std::move(folder)) {}

  /// The file that a process runs, where it is called otherwise than the process calls itself; else
  /// empty. Nothing where no process of this id and name is left.
  [[nodiscard]] std::optional<std::string> program_of(std::uint64_t process,
                                                      const std::string& name) const;

  /// Who holds each socket, by its inode: one look at all processes. Without root those of other
  /// users are missing.
  [[nodiscard]] std::unordered_map<std::uint64_t, ProcessLabel> socket_holders() const;

 private:
  [[nodiscard]] ProcessLabel words_of(const std::string& process) const;

  std::string folder_;
};

}  // namespace daymark::egress
