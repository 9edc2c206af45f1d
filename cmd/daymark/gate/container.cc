// daymark gate hook, gate cdi: containers with accelerators begin with a permit.
#include <algorithm>
#include <filesystem>

#include "common/home.h"
#include "gate/ask.h"
#include "gate/subcommands.h"
#include <fmt/format.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/levels.h"
#include "daymark/gate/oci/cdi_spec.h"
#include "daymark/gate/oci/host_devices.h"

namespace daymark::cli {

namespace {

struct HookOptions {
  std::vector<std::string> devices;
  std::vector<std::string> exceptions;
  bool strict = false;
};

/// The accelerators of this machine, and what the site names besides. A name that leads nowhere is
/// an error, or told to `teller` and passed over.
Outcome<std::vector<oci::AcceleratorFile>> machine_files(const std::vector<std::string>& named,
                                                         const Session* teller) {
  std::vector<oci::AcceleratorNumber> numbers;
  const auto add = [&](kernel::DeviceNumber device, bool is_named) {
    const bool is_any = device.minor == kernel::any_minor;
    numbers.push_back({{device.major, is_any ? 0 : device.minor}, is_any, is_named});
  };
  for (const kernel::DeviceNumber device : kernel::accelerator_devices())
    add(device, false);
  for (const std::string& name : named) {
    const Outcome<kernel::DeviceNumber> device = kernel::parse_device(name);
    if (!device && teller == nullptr) return std::unexpected(device.error());
    if (device) {
      add(*device, true);
    } else {
      teller->log(describe(device.error(), teller->language()));
    }
  }
  return oci::find_accelerator_files(numbers);
}

bool is_excepted(const oci::OciConfig& container, const HookOptions& options) {
  return std::ranges::any_of(container.annotations, [&](const auto& note) {
    return std::ranges::find(options.exceptions, note.first + "=" + note.second) !=
           options.exceptions.end();
  });
}

/// Of the container whose state comes on standard input.
Outcome<std::uint32_t> count_accelerators(const HookOptions& options, const Session& session) {
  constexpr std::size_t state_max = std::size_t{1} << 20U;
  DAYMARK_TRY(const std::string said, read_text("-", state_max));
  DAYMARK_TRY(const oci::OciState state, oci::parse_oci_state(said));
  const std::string file = state.bundle + "/config.json";
  DAYMARK_TRY(const std::string text, read_text(file));
  DAYMARK_TRY(const oci::OciConfig container, oci::parse_oci_config(text, file));
  if (is_excepted(container, options)) return 0;
  DAYMARK_TRY(const auto files,
              machine_files(options.devices, options.strict ? nullptr : &session));
  return oci::accelerators_in(container, files, oci::device_at);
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

/// A container that can't be checked starts anyway, unless --strict is set. Otherwise a broken hook
/// would stop every container on the machine.
Exit leave_unjudged(const Failure& why, std::uint32_t count, const HookOptions& options,
                    const Session& session) {
  if (options.strict) return refuse_container(why, count, session);
  session.print({{"verdict", "unjudged"},
                 {"accelerators", count},
                 {"reason", error_json(why.error.code, session.language())},
                 {"level", "L0"}},
                "started without a permit: " + describe(why, session.language()));
  return Exit::success;
}

/// Errors: errc::admission_ungoverned where nobody can be asked; the chips' refusals.
Outcome<void> ask_home(std::uint32_t count, const Session& session) {
  const auto chips = home_chips();
  const std::size_t governed = chips ? chips->size() : 0;
  const Outcome<gate::JobCheck> ask = home_ask(session);
  if (!ask) {
    const bool is_none = ask.error().error.code == errc::usage_wrong;
    return refuse(errc::admission_ungoverned, home_folder(),
                  is_none ? std::string() : describe(ask.error(), Language::english));
  }
  // Exporters and debuggers share a chip with its job, whose permit is the job's own affair.
  const auto here = static_cast<std::uint32_t>(std::min<std::size_t>(count, governed));
  const Outcome<void> asked = (*ask)({.chips = count, .chips_here = here, .may_share = true});
  const bool is_empty = !asked && asked.error().error.code == errc::admission_chips;
  return is_empty ? refuse(errc::admission_ungoverned, home_folder()) : asked;
}

Exit judge_container(const HookOptions& options, const Session& session) {
  const Outcome<std::uint32_t> count = count_accelerators(options, session);
  if (!count) return leave_unjudged(count.error(), 0, options, session);
  if (*count == 0) {
    session.print({{"verdict", "free"}, {"accelerators", 0}},
                  "no permit needed: the container has no GPU");
    return Exit::success;
  }
  const Outcome<void> asked = ask_home(*count, session);
  if (!asked && asked.error().error.code == errc::admission_ungoverned)
    return leave_unjudged(asked.error(), *count, options, session);
  if (!asked) return refuse_container(asked.error(), *count, session);
  session.print({{"verdict", "permitted"}, {"accelerators", *count}, {"level", "L1"}},
                "permitted: " + accelerators(*count));
  return Exit::success;
}

Outcome<Exit> run_hook(const HookOptions& options, const Session& session) {
  if (::isatty(STDIN_FILENO) == 1) {
    return refuse(errc::usage_wrong, "gate hook",
                  "This command is meant to be run by a container runtime, with the container's "
                  "state on standard input.");
  }
  try {
    return judge_container(options, session);
  } catch (const std::exception& unexpected) {
    return leave_unjudged(Failure(errc::internal, "gate hook", unexpected.what()), 0, options,
                          session);
  }
}

struct CdiOptions {
  HookOptions hook;
  std::string out;
};

/// The specifications that NVIDIA's tool has written.
std::vector<std::string> foreign_specifications() {
  std::vector<std::string> out;
  for (const char* const file : {"/etc/cdi/nvidia.yaml", "/etc/cdi/nvidia.json",
                                 "/var/run/cdi/nvidia.yaml", "/var/run/cdi/nvidia.json"}) {
    std::error_code none;
    if (std::filesystem::exists(file, none)) out.emplace_back(file);
  }
  return out;
}

oci::CdiHook hook_of(const HookOptions& options) {
  std::error_code failed;
  oci::CdiHook out{std::filesystem::read_symlink("/proc/self/exe", failed).string(),
                   {"daymark", "gate", "hook"},
                   {"DAYMARK_HOME=" + home_folder()}};
  for (const std::string& device : options.devices)
    out.arguments.insert(out.arguments.end(), {"--device", device});
  for (const std::string& exception : options.exceptions)
    out.arguments.insert(out.arguments.end(), {"--except", exception});
  if (options.strict) out.arguments.emplace_back("--strict");
  return out;
}

Outcome<Exit> write_cdi(const CdiOptions& options, const Session& session) {
  DAYMARK_CHECK(home_chips());
  DAYMARK_TRY(const auto files, machine_files(options.hook.devices, nullptr));
  DAYMARK_CHECK(write_text(options.out, oci::print_cdi(files, hook_of(options.hook))));
  std::vector<std::string> devices;
  for (const oci::AcceleratorFile& file : files) {
    if (!file.shared) devices.push_back(fmt::format("{}={}", oci::cdi_kind, oci::cdi_name(file)));
  }
  const std::vector<std::string> beside = foreign_specifications();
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

void add_gate_container(CLI::App& family, Session& session) {
  auto hook = std::make_shared<HookOptions>();
  CLI::App* command = family.add_subcommand(
      "hook", "Decide whether a container may start (run as a hook by the container runtime)");
  add_hook_options(*command, *hook);
  command->footer("Example: daymark gate hook --device 10:229 <state.json");
  session.on_run(*command, [hook, &session] { return run_hook(*hook, session); });
  auto options = std::make_shared<CdiOptions>();
  CLI::App* cdi = family.add_subcommand(
      "cdi", "Write a Container Device Interface (CDI) specification for this machine's GPUs");
  add_hook_options(*cdi, options->hook);
  cdi->add_option("--out", options->out, "File to write the specification to")->required();
  cdi->footer("Example: daymark gate cdi --out /etc/cdi/daymark.json");
  session.on_run(*cdi, [options, &session] { return write_cdi(*options, session); });
}

}  // namespace daymark::cli
