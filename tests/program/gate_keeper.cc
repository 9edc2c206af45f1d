// The device gate without what decides about permits, for scripts: gate_keeper COMMAND …
//   keep PINS DEVICE GROUP…       puts the gate on groups and tells attempts, until it is killed
//   permit GROUP MILLIS JOB       gives a group below GROUP a permit
//   open GROUP yes|no             opens the gate to all, or closes it
//   widen GROUP                   puts a program beside the gate that lets everything pass
//   pin PINS DEVICE               leaves the gate to systemd
//   remove PINS [GROUP…]
#include <cstdio>
#include <cstdlib>
#include <string>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <linux/bpf.h>
#include <poll.h>

#include "daymark/base/error_table.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/os/bpf/allow_all_devices.h"
#include "daymark/os/bpf/cgroup_programs.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/cgroup.h"

namespace {

using namespace daymark;
using Words = std::vector<std::string>;

constexpr int look_every_ms = 50;

void say(const std::string& line) {
  fmt::print("{}\n", line);
  std::fflush(stdout);
}

Outcome<void> keep(const Words& words) {
  DAYMARK_TRY(const kernel::DeviceNumber device, kernel::parse_device(words.at(1)));
  DAYMARK_TRY(const auto gate, kernel::KernelGate::open({.groups = {words.begin() + 2, words.end()},
                                                         .devices = {device},
                                                         .pins = words[0]}));
  say("ready");
  while (true) {
    DAYMARK_TRY(const kernel::DeviceGate::Attempts seen, gate->attempts());
    for (const kernel::Attempt& one : seen.list) {
      say(fmt::format("{} {} process {} user {} {}", one.refused ? "refused" : "passed",
                      kernel::to_text(one.device), one.process, one.user, one.name));
    }
    ::poll(nullptr, 0, look_every_ms);
  }
}

Outcome<std::unique_ptr<kernel::KernelGate>> gate_on(const std::string& group) {
  return kernel::KernelGate::open({.groups = {group}, .pins = ""});
}

Outcome<void> permit(const Words& words) {
  DAYMARK_TRY(const auto gate, gate_on(words.at(0)));
  DAYMARK_TRY(const std::string folder, os::find_cgroup(words.at(2)));
  DAYMARK_TRY(const kernel::GroupId job, kernel::id_of_group(folder));
  return gate->permit(job, Millis{std::stoll(words.at(1))});
}

Outcome<void> open_gate(const Words& words) {
  DAYMARK_TRY(const auto gate, gate_on(words.at(0)));
  return gate->open_to_all(words.at(1) == "yes");
}

Outcome<void> widen(const Words& words) {
  DAYMARK_TRY(const std::string folder, os::find_cgroup(words.at(0)));
  const net::Descriptor group(::open(folder.c_str(), O_RDONLY | O_CLOEXEC));

  DAYMARK_TRY(const net::Descriptor program, bpf::load_allow_all_devices());
  return bpf::put_program({group.get(), BPF_CGROUP_DEVICE}, program.get());
}

Outcome<void> pin(const Words& words) {
  DAYMARK_TRY(const kernel::DeviceNumber device, kernel::parse_device(words.at(1)));
  return kernel::pin_gate({.devices = {device}, .pins = words[0]});
}

Outcome<void> remove(const Words& words) {
  DAYMARK_TRY(const Words from, kernel::remove_gate({.groups = {words.begin() + 1, words.end()},
                                                     .pins = words.at(0)}));
  for (const std::string& group : from)
    say(group);
  return {};
}

Outcome<void> obey(const std::string& command, const Words& words) {
  if (command == "keep") return keep(words);
  if (command == "permit") return permit(words);
  if (command == "open") return open_gate(words);
  if (command == "widen") return widen(words);
  if (command == "pin") return pin(words);
  return remove(words);
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 3) return 2;
  const Outcome<void> done = obey(argv[1], {argv + 2, argv + argc});
  if (done) return 0;
  fmt::print(stderr, "{}\n", describe(done.error()));
  return 3;
}
