// Runs a governor as the firmware of a simulated machine, and serves it on a local socket as
// GovernorProcess does for a governor on the host.
//
// The machine's channel accepts one client at a time, so the agent, the gate and the command line
// share it through this process. The level is still L1 (see agent/machine.h).
#pragma once

#include <memory>
#include <string>

#include "daymark/agent/machine.h"
#include "daymark/base/failure.h"
#include "daymark/crypto/ports.h"

namespace daymark::agent {

struct FirmwareOptions {
  MachineOptions machine;
  std::string socket;  ///< The path of the socket that it listens on.
  Millis start_limit = seconds(20);
};

/// Owns the machine and the socket. Only one thread may call `run`, and any may call `stop`.
class FirmwareProcess {
 public:
  /// Starts the machine, waits for its first response, and listens on the socket. Errors: those of
  /// Machine::start, errc::agent_machine, the governor's refusals, socket errors.
  [[nodiscard]] static Outcome<FirmwareProcess> open(const FirmwareOptions& options);

  FirmwareProcess(FirmwareProcess&&) noexcept;
  FirmwareProcess& operator=(FirmwareProcess&&) noexcept;
  FirmwareProcess(const FirmwareProcess&) = delete;
  FirmwareProcess& operator=(const FirmwareProcess&) = delete;
  ~FirmwareProcess();

  [[nodiscard]] const crypto::PublicKey& chip_key() const;

  /// Forwards requests until stop() is called. Errors: errc::agent_machine if the machine exits.
  [[nodiscard]] Outcome<void> run();
  void stop();

 private:
  struct Core;
  explicit FirmwareProcess(std::unique_ptr<Core> core);

  std::unique_ptr<Core> core_;
};

}  // namespace daymark::agent
