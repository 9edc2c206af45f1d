// Decides whether a container may start. Container runtimes call it through `daymark gate hook`.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/job_request.h"
#include "daymark/gate/oci/cdi_spec.h"

namespace daymark::oci {

struct HookOptions {
  std::vector<std::string> devices;     ///< Further devices to treat as GPUs.
  std::vector<std::string> exceptions;  ///< NAME=VALUE annotations that exempt a container.
  /// Refuses a container that can't be checked. By default it starts, because a broken hook would
  /// otherwise stop every container on the machine.
  bool strict = false;
};

/// The machine that the container runs on. Each function is called only if it is needed.
struct HookHost {
  std::string home;  ///< The installation directory, which errors name.
  std::function<Outcome<std::string>()> read_state;  ///< Returns what the runtime sent.
  std::function<Outcome<std::vector<AcceleratorFile>>()> gpu_files;
  std::function<std::size_t()> governed_gpus;
  /// Fails with errc::usage_wrong if there is no installation.
  std::function<Outcome<gate::JobCheck>()> open_check;
};

enum class ContainerVerdict : std::uint8_t {
  no_gpus,  ///< It has no GPU or is exempt, and so needs no permit.
  permitted,
  unchecked,  ///< It could not be checked, and starts anyway.
  refused,
};

struct ContainerDecision {
  ContainerVerdict verdict = ContainerVerdict::no_gpus;
  std::uint32_t gpus = 0;
  std::optional<Failure> reason;  ///< Set if it is unchecked or refused.
};

/// Never throws. An exception counts as a failure to check the container.
[[nodiscard]] ContainerDecision check_container(const HookOptions& options, const HookHost& host);

/// The CDI hook that runs `program gate hook` with these options.
[[nodiscard]] CdiHook cdi_hook_for(const HookOptions& options, const std::string& program,
                                   const std::string& home);

}  // namespace daymark::oci
