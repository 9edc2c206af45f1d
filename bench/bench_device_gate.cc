// What the gate in the kernel adds to the open of a permitted device, with and without it turn
// about: bench_device_gate [TURNS]. Needs root and /dev/fuse, which stands for an accelerator.
#include <array>
#include <cstdlib>
#include <string>

#include "done.h"
#include "figures.h"
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/base/error_table.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/process.h"

namespace {

using namespace daymark;
using bench::require;

constexpr const char* device = "/dev/fuse";
constexpr kernel::DeviceNumber device_number{10, 229};
constexpr int opens_a_turn = 5000;

/// As deep as Slurm puts a task: the slice, the scope, and what is below the job.
constexpr std::array levels{"",
                            "/scope",
                            "/scope/job",
                            "/scope/job/step",
                            "/scope/job/step/user",
                            "/scope/job/step/user/task"};
constexpr std::size_t job_level = 2;

double microseconds_an_open() {
  const double all = bench::processor_microseconds_of([] {
    for (int i = 0; i < opens_a_turn; ++i) {
      const net::Descriptor file(::open(device, O_RDWR | O_CLOEXEC));
      require(file.is_open(), "the device does not open");
    }
  });
  return all / opens_a_turn;
}

void measure(const std::string& slice, std::size_t turns) {
  const kernel::GateSettings settings{.groups = {slice}, .devices = {device_number}, .pins = ""};
  const auto gate = kernel::KernelGate::open(settings);
  if (!gate) fmt::print(stderr, "{}\n", describe(gate.error()));
  require(gate.has_value(), "the kernel takes no gate here");
  const kernel::GroupId job{os::cgroup_id(slice + levels[job_level])};
  // As on a shared host, this job excludes another GPU, and another job excludes this one.
  require((*gate)->permit_except({job.value + 1000}, hours(1), settings.devices).has_value(),
          "the other job has no permit");
  const std::array other_gpus{kernel::DeviceNumber{195, 1}};
  require((*gate)->permit_except(job, hours(1), other_gpus).has_value(), "there is no permit");
  require(os::join_cgroup(slice + levels.back()), "cannot join the cgroup");
  std::vector<double> without;
  std::vector<double> more;
  for (std::size_t turn = 0; turn < turns; ++turn) {
    require(kernel::remove_gate(settings).has_value(), "the gate stays");
    without.push_back(microseconds_an_open());
    require((*gate)->hold() == 1U, "the gate does not come back");
    more.push_back(microseconds_an_open() - without.back());
  }
  bench::print_spread({"gate.open", "open and close of a device without the gate", "µs"}, without);
  bench::print_spread({"gate.device", "what the gate adds, six groups deep", "µs", 1}, more);
}

}  // namespace

int main(int argc, char** argv) {
  const std::size_t turns =
      argc > 1 ? std::strtoul(argv[1], nullptr, 10) : 100;  // NOLINT(cert-err34-c)
  const auto root = os::find_cgroup("/");
  require(root.has_value(), "there are no control groups of version 2");
  const std::string slice = fmt::format("{}/daymark-bench-{}", *root, ::getpid());
  for (const char* level : levels)
    require(::mkdir((slice + level).c_str(), 0755) == 0, "no control group can be made: be root");
  const auto body = [&] {
    measure(slice, std::max<std::size_t>(turns, 1));
    return std::fflush(stdout);
  };
  const int status = bench::done(os::Process::fork(body, errc::enforce_group, slice)).wait();
  for (std::size_t level = levels.size(); level > 0; --level)
    os::remove_cgroup(slice + levels[level - 1]);
  return status == 0 ? 0 : 3;
}
