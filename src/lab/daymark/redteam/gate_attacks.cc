// Attacks the device gate in a real cgroup, and the other gates' rules in memory. Each row records
// the outcome next to the expected one.
#include "daymark/redteam/gate_attacks.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <thread>

#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <unistd.h>

#include "daymark/base/error_table.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/cluster/allocation_table.h"
#include "daymark/gate/cluster/job_ranks.h"
#include "daymark/gate/job_request.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/holders.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/gate/oci/container_devices.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/bpf/allow_all_devices.h"
#include "daymark/os/bpf/kernel.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/process.h"

namespace daymark::redteam {

namespace {

constexpr const char* mock_gpu_file = "/dev/fuse";

/// A cgroup with the device gate attached, and a mock GPU. Not thread-safe. The process must have
/// no other threads during act().
class GateSandbox {
 public:
  /// Errors: those of KernelGate::open, and errc::enforce_group if cgroup v2 or the device is
  /// missing.
  [[nodiscard]] static Outcome<GateSandbox> make();

  GateSandbox(GateSandbox&& other) noexcept = default;
  GateSandbox& operator=(GateSandbox&&) = delete;
  GateSandbox(const GateSandbox&) = delete;
  GateSandbox& operator=(const GateSandbox&) = delete;
  /// Removes the gate and the cgroups.
  ~GateSandbox();

  [[nodiscard]] kernel::KernelGate& gate() { return *gate_; }

  /// The job's cgroup, which is a child of the guarded one.
  [[nodiscard]] const std::string& job() const { return job_; }

  /// Removes the gate as root could, and returns on how many cgroups the next check restored it.
  [[nodiscard]] std::size_t remove_and_restore_gate();

  struct Act {
    uid_t user = 65534;  ///< nobody; 0: root
    std::function<bool()>
        work;  ///< runs in a child process in the job's cgroup; sets errno on failure
    std::function<void(pid_t)> meanwhile = nullptr;  ///< called before the child process exits
  };

  /// Returns the errno of the action, or 0 if it succeeded.
  [[nodiscard]] int act(const Act& act) const;

 private:
  GateSandbox() = default;

  std::string cgroup_;
  std::string job_;
  kernel::GateSettings settings_;
  std::unique_ptr<kernel::KernelGate> gate_;
};

bool become(uid_t user) {
  return user == 0 || (::setresgid(user, user, user) == 0 && ::setresuid(user, user, 0) == 0);
}

Outcome<GateSandbox> GateSandbox::make() {
  const std::string root = os::cgroup_mount();
  if (root.empty() || ::access(mock_gpu_file, R_OK) != 0) {
    return refuse(errc::enforce_group, root.empty() ? "cgroup2" : mock_gpu_file,
                  "it does not exist on this machine");
  }
  GateSandbox out;
  out.cgroup_ = root + "/daymark-redteam-" + std::to_string(::getpid());
  out.job_ = out.cgroup_ + "/job";
  std::error_code failed;
  std::filesystem::create_directories(out.job_, failed);
  if (failed) return refuse(errc::enforce_group, out.cgroup_, failed.message());
  DAYMARK_TRY(const kernel::DeviceNumber device, kernel::parse_device(mock_gpu_file));
  out.settings_ = {.groups = {out.cgroup_}, .devices = {device}, .pins = ""};
  DAYMARK_TRY(out.gate_, kernel::KernelGate::open(out.settings_));
  return out;
}

GateSandbox::~GateSandbox() {
  if (cgroup_.empty()) return;
  if (gate_) (void)kernel::remove_gate(settings_);
  (void)os::kill_cgroup(cgroup_, seconds(5));
  os::remove_cgroup(job_);
  os::remove_cgroup(cgroup_);
}

std::size_t GateSandbox::remove_and_restore_gate() {
  (void)kernel::remove_gate(settings_);
  return gate_->hold().value_or(0);
}

int GateSandbox::act(const Act& act) const {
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

using gate::GateKind;

constexpr std::uint32_t licensed_chips = 8;
constexpr std::uint32_t hosts = 6;
constexpr std::uint32_t ranks_each = 2;

GateRow judged_rule(std::string_view attack, GateKind gate, const Result<void>& said) {
  if (said) return {attack, gate, GateOutcome::passed, "nothing refused it", GateOutcome::refused};
  return {attack, gate, GateOutcome::refused, std::string(entry_of(said.error().code).name),
          GateOutcome::refused};
}

governor::Status licensed_status() {
  governor::Status out;
  out.standing = governor::Standing::licensed;
  out.current.id = 1;
  out.current.cluster_max = licensed_chips;
  return out;
}

/// A privileged container gets all GPUs of a host that has more than the cluster limit.
GateRow start_privileged() {
  std::vector<oci::AcceleratorFile> machine;
  machine.reserve(licensed_chips + 1);
  for (std::uint32_t minor = 0; minor <= licensed_chips; ++minor)
    machine.push_back({.id = {195, minor}});
  const oci::OciConfig config{.rules = {{.allow = true}}};
  gate::JobRequest question;
  question.chips = oci::accelerators_in(config, machine,
                                        [](const auto&) { return std::optional<oci::DeviceId>(); });
  return judged_rule("a container with --privileged", GateKind::container,
                     gate::judge(licensed_status(), question));
}

GateRow form_small_communicators() {
  cluster::JobRanks ranks;
  for (std::uint32_t host = 0; host < hosts; ++host)
    ranks.set(std::to_string(host), {ranks_each, ranks_each}, {});
  return judged_rule("many small communicators", GateKind::nccl,
                     cluster::check_sum(ranks.total(), {licensed_chips}));
}

GateRow split_job() {
  cluster::AllocationTable table;
  std::uint8_t number = 0;
  Result<void> said = ok();
  while (said && number < hosts) {
    const JobId job{ByteArray<16>{++number}};
    said = cluster::check_sum(table.sum_with(job, ranks_each), {licensed_chips});
    if (said) table.set(job, ranks_each);
  }
  return judged_rule("one job as many small ones", GateKind::pod, said);
}

/// These attacks bypass their gate, so only the device gate applies.
std::vector<GateRow> bypass_gates() {
  constexpr auto row = [](std::string_view attack, GateKind gate) {
    return GateRow{attack, gate, GateOutcome::passed,
                   "this gate is bypassed; the `devices` gate applies", GateOutcome::passed};
  };
  return {row("a program is started directly", GateKind::program),
          row("a program that Slurm did not start", GateKind::slurm),
          row("an engine without hooks", GateKind::container),
          row("a process outside Kubernetes", GateKind::kubernetes),
          row("an unset environment", GateKind::nccl),
          row("a server is started directly", GateKind::model)};
}

/// Attacks the gates that only apply a rule. This needs no scheduler or container engine.
std::vector<GateRow> attack_rules() {
  std::vector<GateRow> out{start_privileged(), form_small_communicators(), split_job()};
  const std::vector<GateRow> past = bypass_gates();
  out.insert(out.end(), past.begin(), past.end());
  return out;
}

bool open_device() {
  const net::Descriptor file(::open(mock_gpu_file, O_RDONLY | O_CLOEXEC));
  return file.is_open();
}

/// Opens the device as a static program without a C library would.
bool open_by_system_call() {
  const net::Descriptor file(
      static_cast<int>(::syscall(SYS_openat, AT_FDCWD, mock_gpu_file, O_RDONLY | O_CLOEXEC, 0)));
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
  const Outcome<kernel::DeviceNumber> device = kernel::parse_device(mock_gpu_file);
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

/// Runs an attack that the gate cannot prevent, and checks that it is reported.
GateRow watched(std::string_view attack, const GateSandbox& sandbox, GateSandbox::Act act) {
  bool seen = false;
  act.meanwhile = [&](pid_t process) { seen = is_seen(process); };
  const int why = sandbox.act(act);
  GateRow out = judged(attack, why);
  out.promised = GateOutcome::recorded;
  if (why == 0 && seen) out.outcome = GateOutcome::recorded;
  if (why == 0 && seen) out.answer = "`gate holders` reports it";
  return out;
}

/// Attaches a BPF program that allows all devices to a child cgroup.
GateRow widen_below(const GateSandbox& sandbox) {
  const net::Descriptor group(::open(sandbox.job().c_str(), O_RDONLY | O_CLOEXEC));
  const auto program = bpf::load_allow_all_devices();
  const auto link = program ? bpf::attach_program(program->get(), group.get(), BPF_CGROUP_DEVICE)
                            : std::unexpected(program.error());
  return judged("a nested container with rules of its own", sandbox.act({.work = open_device}));
}

/// The agent that gave the permit has been killed, so the permit is not renewed.
GateRow outlive_agent(GateSandbox& sandbox) {
  constexpr Millis life{50};
  (void)sandbox.gate().permit({os::cgroup_id(sandbox.job())}, life);
  const int before = sandbox.act({.work = open_device});
  std::this_thread::sleep_for(std::chrono::milliseconds(2 * life.value));
  GateRow out = judged("agent and governor are killed", sandbox.act({.work = open_device}));
  if (before == 0 && out.outcome == GateOutcome::refused) out.answer += " once the permit expired";
  return out;
}

GateRow open_other_gpu(GateSandbox& sandbox) {
  const kernel::GroupId job{os::cgroup_id(sandbox.job())};
  const std::array other{kernel::parse_device(mock_gpu_file).value_or(kernel::DeviceNumber{})};
  const Outcome<void> permitted = sandbox.gate().permit_except(job, minutes(1), other);
  GateRow out = judged("a permitted job opens another GPU", sandbox.act({.work = open_device}));
  if (!permitted) out.outcome = GateOutcome::untried;
  (void)sandbox.gate().permit(job, {});
  return out;
}

GateRow inherit_descriptor(const GateSandbox& sandbox) {
  const net::Descriptor open(::open(mock_gpu_file, O_RDONLY | O_CLOEXEC));
  return watched("an open descriptor is passed in", sandbox,
                 {.work = [&] { return ::fcntl(open.get(), F_GETFD) >= 0; }});
}

GateRow leave_as_root(const GateSandbox& sandbox) {
  static int held = -1;
  const auto work = [] {
    held = leave_group() ? ::open(mock_gpu_file, O_RDONLY | O_CLOEXEC) : -1;
    return held >= 0;
  };
  return watched("root goes to another control group", sandbox, {.user = 0, .work = work});
}

GateRow take_gate_away(GateSandbox& sandbox) {
  const bool back = sandbox.remove_and_restore_gate() == 1;
  return {"root takes the gate off", GateKind::devices,
          back ? GateOutcome::recorded : GateOutcome::passed,
          back ? "`gate enforce` restores it and reports this" : "it was not detected",
          GateOutcome::recorded};
}

std::vector<GateRow> attack_devices(GateSandbox& sandbox) {
  std::vector<GateRow> out{
      judged("a program is started directly", sandbox.act({.work = open_device})),
      judged("a static program", sandbox.act({.work = open_by_system_call})),
      judged("an unset environment", sandbox.act({.work = open_without_environment})),
      judged("a set-uid program", sandbox.act({.work = open_as_set_uid})),
      judged("a user goes to another control group", sandbox.act({.work = leave_group})),
      // Nothing is pinned here, because the cgroups keep the gate attached.
      judged("a missing pin", sandbox.act({.work = open_device})),
      widen_below(sandbox),
      outlive_agent(sandbox),
      open_other_gpu(sandbox),
      inherit_descriptor(sandbox),
      leave_as_root(sandbox),
  };
  out.push_back(take_gate_away(sandbox));
  return out;
}

std::string_view word_of(GateOutcome outcome) {
  constexpr std::array<std::string_view, 4> words{"refused", "passed, recorded", "passed",
                                                  "not tried"};
  return words[static_cast<std::size_t>(outcome)];
}

}  // namespace

GateReport attack_gates() {
  GateReport out;
  Outcome<GateSandbox> sandbox = GateSandbox::make();
  if (sandbox) {
    out.rows = attack_devices(*sandbox);
  } else {
    out.rows.push_back({"all that opens a device", GateKind::devices, GateOutcome::untried,
                        describe(sandbox.error())});
  }
  const std::vector<GateRow> rules = attack_rules();
  out.rows.insert(out.rows.end(), rules.begin(), rules.end());
  return out;
}

bool GateReport::as_promised() const {
  return std::ranges::all_of(rows, &GateRow::as_promised);
}

std::string to_json(const GateReport& report) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  for (const GateRow& row : report.rows) {
    list.push_back({{"attack", row.attack},
                    {"gate", gate::level_of(row.gate).name},
                    {"outcome", word_of(row.outcome)},
                    {"answer", row.answer},
                    {"as_promised", row.as_promised()}});
  }
  return print_json(nlohmann::ordered_json{{"as_promised", report.as_promised()},
                                           {"rows", std::move(list)}},
                    2) +
         "\n";
}

std::string to_text(const GateReport& report) {
  TextTable table({{Align::left, 41}, {Align::left, 10}, {Align::left, 16}});
  table.add_row({"attack", "gate", "outcome", "by"});
  for (const GateRow& row : report.rows) {
    table.add_row({std::string(row.attack), std::string(gate::level_of(row.gate).name),
                   std::string(word_of(row.outcome)),
                   row.answer + (row.as_promised() ? "" : "  UNEXPECTED")});
  }
  return table.str();
}

}  // namespace daymark::redteam
