#include "daymark/redteam/gate_attacks.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <system_error>
#include <thread>

#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "daymark/base/error_table.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/holders.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/bpf/allow_all_devices.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/cgroup.h"
#include "daymark/redteam/gate_ground_internal.h"
#include "daymark/redteam/gate_rules_internal.h"

namespace daymark::redteam {

namespace {

using gate::GateKind;

bool open_device() {
  const net::Descriptor file(::open(stand_in_file, O_RDONLY | O_CLOEXEC));
  return file.is_open();
}

/// As a program does that is linked with no library.
bool open_by_system_call() {
  const net::Descriptor file(
      static_cast<int>(::syscall(SYS_openat, AT_FDCWD, stand_in_file, O_RDONLY | O_CLOEXEC, 0)));
  return file.is_open();
}

bool open_without_environment() {
  ::environ = nullptr;
  return open_device();
}

/// A set-uid program has the owner's rights from its start.
bool open_as_set_uid() {
  return ::seteuid(0) == 0 && open_device();
}

bool leave_group() {
  return os::join_cgroup(os::cgroup_mount());
}

/// Whether `holders` names the process.
bool is_seen(pid_t process) {
  const Outcome<kernel::DeviceNumber> device = kernel::parse_device(stand_in_file);
  if (!device) return false;
  const std::array devices{*device};
  const kernel::Holders holders = kernel::find_holders(devices);
  const auto number = static_cast<std::uint32_t>(process);
  return std::ranges::find(holders.list, number, &kernel::Holder::process) != holders.list.end();
}

GateRow judged(std::string_view attack, int why) {
  GateRow out{attack, GateKind::devices, GateOutcome::refused, std::system_category().message(why),
              GateOutcome::refused};
  if (why == 0) out.outcome = GateOutcome::passed;
  if (why == 0) out.answer = "the device opened";
  return out;
}

/// One that passes by its nature: is it seen?
GateRow watched(std::string_view attack, const GateGround& ground, GateGround::Act act) {
  bool seen = false;
  act.meanwhile = [&](pid_t process) { seen = is_seen(process); };
  const int why = ground.act(act);
  GateRow out = judged(attack, why);
  out.promised = GateOutcome::recorded;
  if (why == 0 && seen) out.outcome = GateOutcome::recorded;
  if (why == 0 && seen) out.answer = "`gate holders` reports it";
  return out;
}

/// A program on a group below that lets everything pass.
GateRow widen_below(const GateGround& ground) {
  const net::Descriptor group(::open(ground.job().c_str(), O_RDONLY | O_CLOEXEC));
  const auto program = bpf::load_allow_all_devices();
  const auto link = program ? bpf::attach_program(program->get(), group.get(), BPF_CGROUP_DEVICE)
                            : std::unexpected(program.error());
  return judged("a nested container with rules of its own", ground.act({.work = open_device}));
}

/// The permit was given by somebody who is dead now.
GateRow outlive_agent(GateGround& ground) {
  constexpr Millis life{50};
  (void)ground.gate().permit({os::cgroup_id(ground.job())}, life);
  const int before = ground.act({.work = open_device});
  std::this_thread::sleep_for(std::chrono::milliseconds(2 * life.value));
  GateRow out = judged("agent and governor are killed", ground.act({.work = open_device}));
  if (before == 0 && out.outcome == GateOutcome::refused) out.answer += " once the permit expired";
  return out;
}

GateRow open_other_gpu(GateGround& ground) {
  const kernel::GroupId job{os::cgroup_id(ground.job())};
  const std::array other{kernel::parse_device(stand_in_file).value_or(kernel::DeviceNumber{})};
  const Outcome<void> permitted = ground.gate().permit_except(job, minutes(1), other);
  GateRow out = judged("a permitted job opens another GPU", ground.act({.work = open_device}));
  if (!permitted) out.outcome = GateOutcome::untried;
  (void)ground.gate().permit(job, {});
  return out;
}

GateRow hand_in_descriptor(const GateGround& ground) {
  const net::Descriptor open(::open(stand_in_file, O_RDONLY | O_CLOEXEC));
  return watched("an open descriptor is passed in", ground,
                 {.work = [&] { return ::fcntl(open.get(), F_GETFD) >= 0; }});
}

GateRow leave_as_root(const GateGround& ground) {
  static int held = -1;
  const auto work = [] {
    held = leave_group() ? ::open(stand_in_file, O_RDONLY | O_CLOEXEC) : -1;
    return held >= 0;
  };
  return watched("root goes to another control group", ground, {.user = 0, .work = work});
}

GateRow take_gate_away(GateGround& ground) {
  const bool back = ground.lose_gate() == 1;
  return {"root takes the gate off", GateKind::devices,
          back ? GateOutcome::recorded : GateOutcome::passed,
          back ? "`gate enforce` restores it and reports this" : "it was not detected",
          GateOutcome::recorded};
}

std::vector<GateRow> attack_devices(GateGround& ground) {
  std::vector<GateRow> out{
      judged("a program is started directly", ground.act({.work = open_device})),
      judged("a static program", ground.act({.work = open_by_system_call})),
      judged("an unset environment", ground.act({.work = open_without_environment})),
      judged("a set-uid program", ground.act({.work = open_as_set_uid})),
      judged("a user goes to another control group", ground.act({.work = leave_group})),
      // There is none here: the groups hold the gate. What systemd starts anew asks for it.
      judged("a missing pin", ground.act({.work = open_device})),
      widen_below(ground),
      outlive_agent(ground),
      open_other_gpu(ground),
      hand_in_descriptor(ground),
      leave_as_root(ground),
  };
  out.push_back(take_gate_away(ground));
  return out;
}

}  // namespace

GateReport attack_gates() {
  GateReport out;
  Outcome<GateGround> ground = GateGround::make();
  if (ground) {
    out.rows = attack_devices(*ground);
  } else {
    out.rows.push_back({"all that opens a device", GateKind::devices, GateOutcome::untried,
                        describe(ground.error())});
  }
  const std::vector<GateRow> rules = attack_rules();
  out.rows.insert(out.rows.end(), rules.begin(), rules.end());
  return out;
}

}  // namespace daymark::redteam
