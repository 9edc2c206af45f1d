#include "daymark/gate/oci/container_check.h"

#include <algorithm>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/oci/host_devices.h"

namespace daymark::oci {

namespace {

bool is_exempt(const OciConfig& container, const HookOptions& options) {
  return std::ranges::any_of(container.annotations, [&](const auto& annotation) {
    return std::ranges::find(options.exceptions, annotation.first + "=" + annotation.second) !=
           options.exceptions.end();
  });
}

Outcome<std::uint32_t> count_gpus(const HookOptions& options, const HookHost& host) {
  DAYMARK_TRY(const std::string state_text, host.read_state());
  DAYMARK_TRY(const OciState state, parse_oci_state(state_text));
  const std::string file = state.bundle + "/config.json";
  DAYMARK_TRY(const std::string text, read_text(file));
  DAYMARK_TRY(const OciConfig container, parse_oci_config(text, file));
  if (is_exempt(container, options)) return 0;
  DAYMARK_TRY(const std::vector<AcceleratorFile> files, host.gpu_files());
  return accelerators_in(container, files, device_at);
}

/// Errors: errc::admission_ungoverned if there is no governor to query; the governors' refusals.
Outcome<void> check_gpus(std::uint32_t gpus, const HookHost& host) {
  const Outcome<gate::JobCheck> check = host.open_check();
  if (!check) {
    const bool is_uninstalled = check.error().error.code == errc::usage_wrong;
    return refuse(errc::admission_ungoverned, host.home,
                  is_uninstalled ? std::string() : describe(check.error(), Language::english));
  }
  const auto here = static_cast<std::uint32_t>(std::min<std::size_t>(gpus, host.governed_gpus()));
  // Exporters and debuggers share a GPU with its job, which has its own permit.
  const Outcome<void> checked = (*check)({.chips = gpus, .chips_here = here, .may_share = true});
  const bool has_no_gpus = !checked && checked.error().error.code == errc::admission_chips;
  return has_no_gpus ? refuse(errc::admission_ungoverned, host.home) : checked;
}

ContainerDecision not_checked(const HookOptions& options, std::uint32_t gpus, const Failure& why) {
  return {options.strict ? ContainerVerdict::refused : ContainerVerdict::unchecked, gpus, why};
}

ContainerDecision decide_container(const HookOptions& options, const HookHost& host) {
  const Outcome<std::uint32_t> gpus = count_gpus(options, host);
  if (!gpus) return not_checked(options, 0, gpus.error());
  if (*gpus == 0) return {};
  const Outcome<void> checked = check_gpus(*gpus, host);
  if (checked) return {ContainerVerdict::permitted, *gpus, std::nullopt};
  if (checked.error().error.code == errc::admission_ungoverned) {
    return not_checked(options, *gpus, checked.error());
  }
  return {ContainerVerdict::refused, *gpus, checked.error()};
}

}  // namespace

ContainerDecision check_container(const HookOptions& options, const HookHost& host) {
  try {
    return decide_container(options, host);
  } catch (const std::exception& unexpected) {
    return not_checked(options, 0, Failure(errc::internal, "gate hook", unexpected.what()));
  }
}

CdiHook cdi_hook_for(const HookOptions& options, const std::string& program,
                     const std::string& home) {
  CdiHook out{program, {"daymark", "gate", "hook"}, {"DAYMARK_HOME=" + home}};
  for (const std::string& device : options.devices)
    out.arguments.insert(out.arguments.end(), {"--device", device});
  for (const std::string& exception : options.exceptions)
    out.arguments.insert(out.arguments.end(), {"--except", exception});
  if (options.strict) out.arguments.emplace_back("--strict");
  return out;
}

}  // namespace daymark::oci
