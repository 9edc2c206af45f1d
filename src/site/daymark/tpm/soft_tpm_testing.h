// A software TPM (swtpm) for tests, with its state and sockets in a temporary directory.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "daymark/os/process.h"

namespace daymark::tpm::testing {

class SoftTpm {
 public:
  /// `first` and `second` have endorsement certificates from one CA, which is created once per
  /// process. `plain` has no certificate, and `sha1` has no SHA-256 PCRs.
  enum class Make { first, second, plain, sha1 };

  /// Returns why tests can't run if swtpm or swtpm_setup is missing, and otherwise an empty string.
  [[nodiscard]] static std::string missing();

  /// The CA certificates, in PEM, that issued those of `first` and `second`.
  [[nodiscard]] static std::string authorities();

  /// Starts the TPM. Throws std::runtime_error if that fails.
  explicit SoftTpm(Make make = Make::first);
  ~SoftTpm();
  SoftTpm(const SoftTpm&) = delete;
  SoftTpm& operator=(const SoftTpm&) = delete;
  SoftTpm(SoftTpm&&) = delete;
  SoftTpm& operator=(SoftTpm&&) = delete;

  [[nodiscard]] std::string tcti() const { return "swtpm:path=" + socket(); }

  /// Simulates a power cycle, which keeps NV but clears PCRs and sessions.
  void restart();

  /// Extends a PCR, as booting other software would. Nobody else may have the TPM open.
  void extend(unsigned pcr);

 private:
  [[nodiscard]] std::string socket() const { return (folder_ / "tpm.sock").string(); }

  void start();
  [[nodiscard]] bool answers() const;
  void stop();

  std::filesystem::path folder_;
  std::optional<os::Process> process_;
};

}  // namespace daymark::tpm::testing
