#include <array>
#include <cerrno>
#include <filesystem>
#include <thread>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/audit/egress/cgroup_names.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/net/descriptor.h"
#include "daymark/redteam/gate_ground_internal.h"

namespace daymark::redteam {

namespace {

/// Moves this process; a child does it before anything else.
bool enter_group(const std::string& folder) {
  const net::Descriptor list(::open((folder + "/cgroup.procs").c_str(), O_WRONLY | O_CLOEXEC));
  return ::write(list.get(), "0", 1) == 1;
}

/// Two ends of a pipe, closed with the object.
struct Pipe {
  Pipe() {
    std::array<int, 2> both{};
    if (::pipe2(both.data(), O_CLOEXEC) != 0) return;
    out.reset(both[0]);
    in.reset(both[1]);
  }

  net::Descriptor out;
  net::Descriptor in;
};

bool become(uid_t user) {
  return user == 0 || (::setresgid(user, user, user) == 0 && ::setresuid(user, user, 0) == 0);
}

}  // namespace

Outcome<GateGround> GateGround::make() {
  const std::string root = egress::find_group_root();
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
  (void)kernel::kill_group(folder_);
  // A reaped process leaves its cgroup after a short delay.
  for (int i = 0; i < 100 && ::rmdir(job_.c_str()) != 0 && errno == EBUSY; ++i)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  ::rmdir(folder_.c_str());
}

std::size_t GateGround::lose_gate() {
  (void)kernel::remove_gate(settings_);
  return gate_->hold().value_or(0);
}

int GateGround::act(const Act& act) const {
  Pipe done;
  Pipe go;
  const pid_t process = ::fork();
  if (process < 0) return errno;
  if (process == 0) {
    const bool ready = enter_group(job_) && become(act.user);
    const int why = ready && act.work() ? 0 : errno;
    (void)!::write(done.in.get(), &why, sizeof why);
    go.in.reset();
    char end = 0;
    (void)!::read(go.out.get(), &end, 1);
    ::_exit(0);
  }
  int why = ECHILD;
  done.in.reset();
  (void)!::read(done.out.get(), &why, sizeof why);
  if (act.meanwhile) act.meanwhile(process);
  go.in.reset();
  ::waitpid(process, nullptr, 0);
  return why;
}

}  // namespace daymark::redteam
