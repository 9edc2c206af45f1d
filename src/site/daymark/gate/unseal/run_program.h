// Runs a program on decrypted data, and stops it when the release expires.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/program.h"
#include "daymark/gate/unseal/request.h"

namespace daymark::unseal {

/// Opens a program if the policy allows it to read the data. Errors: errc::grant_program, those of
/// gate::open_program.
[[nodiscard]] Outcome<gate::OpenedProgram> open_allowed_program(
    const std::string& command, const sealing::ReleasePolicy& policy);

/// The name of the decrypted data: "train.parquet" for "dir/train.parquet.sealed".
[[nodiscard]] std::string decrypted_name(const std::string& sealed_file);

/// Replaces an argument "{}", and "{}" after a final '=', with the path of the data.
[[nodiscard]] std::vector<std::string> with_data_path(std::vector<std::string> arguments,
                                                      const std::string& path);

/// Decides when to signal the program. It gets SIGTERM `notice` before the release expires, or when
/// the user interrupts. It is killed `notice` later, on a second interrupt, or at expiry.
class StopSchedule {
 public:
  enum class Action : std::uint8_t { wait, terminate, kill };

  explicit StopSchedule(Millis notice) : notice_(notice) {}

  /// Returns `terminate` at most once.
  [[nodiscard]] Action next(Millis left, unsigned interrupts);

  [[nodiscard]] bool expired() const { return expired_; }

 private:
  Millis notice_;
  std::optional<Millis> left_at_terminate_;
  bool expired_ = false;
};

struct ProgramResult {
  int status = 0;        ///< The exit status, or 128 + the signal that killed the program.
  bool expired = false;  ///< The program was killed because the release expired.
};

/// Runs the program as a ContainedProgram until it exits, and handles SIGINT and SIGTERM meanwhile.
/// `on_expiring` receives the remaining time when the program gets SIGTERM because the release is
/// about to expire. Errors: those of ContainedProgram::start.
[[nodiscard]] Outcome<ProgramResult> run_until_expiry(
    const gate::OpenedProgram& program, const std::vector<std::string>& arguments,
    const ReleaseTimer& timer, Millis notice, const std::function<void(Millis)>& on_expiring);

}  // namespace daymark::unseal
