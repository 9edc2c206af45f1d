// daymark gate hook and daymark gate cdi: check containers that use GPUs before they start.

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/levels.h"
#include "daymark/gate/oci/cdi_spec.h"
#include "daymark/gate/oci/container_check.h"
#include "daymark/gate/oci/host_devices.h"
#include "daymark/os/proc_fs.h"

namespace daymark::cli {

namespace {

using oci::HookOptions;

/// The device files of this machine's GPUs and of the --device options. An invalid option is an
/// error or, if `logger` is given, is logged and skipped.
Outcome<std::vector<oci::AcceleratorFile>> machine_files(const std::vector<std::string>& named,
                                                         const Session* logger) {
  std::vector<oci::AcceleratorNumber> numbers;
  const auto add = [&](kernel::DeviceNumber device, bool is_named) {
    const bool is_any = device.minor == kernel::any_minor;
    numbers.push_back({{device.major, is_any ? 0 : device.minor}, is_any, is_named});
  };
  for (const kernel::DeviceNumber device : kernel::accelerator_devices())
    add(device, false);
  for (const std::string& name : named) {
    const Outcome<kernel::DeviceNumber> device = kernel::parse_device(name);
    if (!device && logger == nullptr) return std::unexpected(device.error());
    if (device) {
      add(*device, true);
    } else {
      logger->log(describe(device.error(), logger->language()));
    }
  }
  return oci::find_accelerator_files(numbers);
}

std::string accelerators(std::size_t count) {
  return fmt::format("{} GPU{}", count, count == 1 ? "" : "s");
}

/// Container runtimes show a hook's stderr to the user.
Exit refuse_container(const Failure& why, std::uint32_t count, const Session& session) {
  const std::string asked = count == 0 ? "" : accelerators(count) + " for a container: ";
  session.log(fmt::format("{}{} {}", asked, describe(why, session.language()),
                          gate::level_note(gate::GateKind::container)));
  if (session.json()) {
    session.print({{"verdict", "refused"},
                   {"accelerators", count},
                   {"reason", error_json(why.error.code, session.language())},
                   {"level", "L1"}},
                  {});
  }
  return Exit::negative;
}

Exit print_container_decision(const oci::ContainerDecision& decision, const Session& session) {
  if (decision.verdict == oci::ContainerVerdict::no_gpus) {
    session.print({{"verdict", "free"}, {"accelerators", 0}},
                  "no permit needed: the container has no GPU");
    return Exit::success;
  }
  if (!decision.reason) {
    session.print({{"verdict", "permitted"}, {"accelerators", decision.gpus}, {"level", "L1"}},
                  "permitted: " + accelerators(decision.gpus));
    return Exit::success;
  }
  const Failure& why = *decision.reason;
  if (decision.verdict == oci::ContainerVerdict::refused) {
    return refuse_container(why, decision.gpus, session);
  }
  session.print({{"verdict", "unjudged"},
                 {"accelerators", decision.gpus},
                 {"reason", error_json(why.error.code, session.language())},
                 {"level", "L0"}},
                "started without a permit: " + describe(why, session.language()));
  return Exit::success;
}

Outcome<Exit> run_hook(const HookOptions& options, const Session& session) {
  if (::isatty(STDIN_FILENO) == 1) {
    return refuse(errc::usage_wrong, "gate hook",
                  "This command is meant to be run by a container runtime, with the container's "
                  "state on standard input.");
  }
  constexpr std::size_t state_size_max = std::size_t{1} << 20U;
  oci::HookHost host;
  host.home = home_folder();
  host.read_state = [] { return read_text("-", state_size_max); };
  host.gpu_files = [&] {
    return machine_files(options.devices, options.strict ? nullptr : &session);
  };
  host.governed_gpus = [&] {
    const auto governors = cluster::local_governors(host.home);
    return governors ? governors->size() : 0;
  };
  host.open_check = [&] { return cluster::local_job_check(host.home, session.clock()); };
  return print_container_decision(oci::check_container(options, host), session);
}

struct CdiOptions {
  HookOptions hook;
  std::string out;
};

/// The specifications that NVIDIA's tool has written.
std::vector<std::string> nvidia_specifications() {
  std::vector<std::string> out;
  for (const char* const file : {"/etc/cdi/nvidia.yaml", "/etc/cdi/nvidia.json",
                                 "/var/run/cdi/nvidia.yaml", "/var/run/cdi/nvidia.json"}) {
    if (path_exists(file)) out.emplace_back(file);
  }
  return out;
}

Outcome<Exit> write_cdi(const CdiOptions& options, const Session& session) {
  DAYMARK_CHECK(cluster::local_governors(home_folder()));
  DAYMARK_TRY(const auto files, machine_files(options.hook.devices, nullptr));
  const oci::CdiHook hook = oci::cdi_hook_for(options.hook, os::own_executable(), home_folder());
  DAYMARK_CHECK(write_text(options.out, oci::print_cdi(files, hook)));
  std::vector<std::string> devices;
  for (const oci::AcceleratorFile& file : files) {
    if (!file.shared) devices.push_back(fmt::format("{}={}", oci::cdi_kind, oci::cdi_name(file)));
  }
  const std::vector<std::string> beside = nvidia_specifications();
  std::string text = options.out + ": " + accelerators(devices.size());
  if (devices.empty())
    text += ", because no GPU device file was found. Specify the devices with --device.";
  for (const std::string& device : devices)
    text += fmt::format("\n  --device {}", device);
  for (const std::string& file : beside) {
    text += fmt::format(
        "\n{} is unchanged and provides the driver's libraries. To request a permit when you use "
        "its devices, add --device {}={}",
        file, oci::cdi_kind, oci::cdi_permit);
  }
  session.print({{"file", options.out}, {"devices", devices}, {"beside", beside}}, text);
  return Exit::success;
}

void add_hook_options(CLI::App& command, HookOptions& options) {
  command
      .add_option("--device", options.devices,
                  "Treat this device as a GPU too. Give its file or numbers, such as /dev/fuse, "
                  "10:229 or 195:* (repeatable)")
      ->expected(1)
      ->take_all();
  command
      .add_option(
          "--except", options.exceptions,
          "Skip the check for containers with this annotation, given as NAME=VALUE (repeatable)")
      ->expected(1)
      ->take_all();
  command.add_flag("--strict", options.strict,
                   "Refuse containers that can't be checked, such as one with a GPU on a machine "
                   "that has no governor");
}

}  // namespace

void define_gate_hook(CLI::App& command, Session& session) {
  auto hook = std::make_shared<HookOptions>();
  add_hook_options(command, *hook);
  command.footer("Example: daymark gate hook --device 10:229 <state.json");
  session.on_run(command, [hook, &session] { return run_hook(*hook, session); });
}

void define_gate_cdi(CLI::App& command, Session& session) {
  auto options = std::make_shared<CdiOptions>();
  add_hook_options(command, options->hook);
  add_required(command, "--out", options->out, "File to write the specification to");
  command.footer("Example: daymark gate cdi --out /etc/cdi/daymark.json");
  session.on_run(command, [options, &session] { return write_cdi(*options, session); });
}

}  // namespace daymark::cli
