#include <cerrno>
#include <filesystem>

#include <unistd.h>

#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/process.h"
#include "daymark/redteam/gate_ground_internal.h"

namespace daymark::redteam {

namespace {

bool become(uid_t user) {
  return user == 0 || (::setresgid(user, user, user) == 0 && ::setresuid(user, user, 0) == 0);
}

}  // namespace

Outcome<GateGround> GateGround::make() {
  const std::string root = os::cgroup_mount();
  if (root.empty() || ::access(stand_in_file, R_OK) != 0) {
    return refuse(errc::enforce_group, root.empty() ? "cgroup2" : stand_in_file,
                  "it does not exist on this machine");
  }
  GateGround out;
  out.folder_ = root + "/daymark-redteam-" + std::to_string(::getpid());
  out.job_ = out.folder_ + "/job";
  std::error_code failed;
  std::filesystem::create_directories(out.job_, failed);
  if (failed) return refuse(errc::enforce_group, out.folder_, failed.message());
  DAYMARK_TRY(const kernel::DeviceNumber device, kernel::parse_device(stand_in_file));
  out.settings_ = {.groups = {out.folder_}, .devices = {device}, .pins = ""};
  DAYMARK_TRY(out.gate_, kernel::KernelGate::open(out.settings_));
  return out;
}

GateGround::~GateGround() {
  if (folder_.empty()) return;
  if (gate_) (void)kernel::remove_gate(settings_);
  (void)os::kill_cgroup(folder_, seconds(5));
  os::remove_cgroup(job_);
  os::remove_cgroup(folder_);
}

std::size_t GateGround::lose_gate() {
  (void)kernel::remove_gate(settings_);
  return gate_->hold().value_or(0);
}

int GateGround::act(const Act& act) const {
  os::Pipe done;
  os::Pipe go;
  const auto body = [&] {
    const bool ready = os::join_cgroup(job_) && become(act.user);
    const int why = ready && act.work() ? 0 : errno;
    (void)!::write(done.write_end.get(), &why, sizeof why);
    go.write_end.reset();
    char end = 0;
    (void)!::read(go.read_end.get(), &end, 1);
    return 0;
  };
  Outcome<os::Process> child = os::Process::fork(body, errc::enforce_group, job_);
  if (!child) return ECHILD;
  int why = ECHILD;
  done.write_end.reset();
  (void)!::read(done.read_end.get(), &why, sizeof why);
  if (act.meanwhile) act.meanwhile(child->pid());
  go.write_end.reset();
  child->wait();
  return why;
}

}  // namespace daymark::redteam
