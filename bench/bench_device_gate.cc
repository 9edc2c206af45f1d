// What the gate in the kernel adds to the open of a permitted device, with and without it turn
// about: bench_device_gate [TURNS]. Needs root and /dev/fuse, which stands for an accelerator.
#include <array>
#include <cstdlib>
#include <string>

#include "figures.h"
#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/base/error_table.h"
#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/net/descriptor.h"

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

void join(const std::string& group) {
  const net::Descriptor list(::open((group + "/cgroup.procs").c_str(), O_WRONLY | O_CLOEXEC));
  require(::write(list.get(), "0", 1) == 1, "the control group takes nobody");
}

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
  const auto job = kernel::id_of_group(slice + levels[job_level]);
  require(job && (*gate)->permit(*job, hours(1)), "there is no permit");
  join(slice + levels.back());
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
  const auto root = kernel::find_group("/");
  require(root.has_value(), "there are no control groups of version 2");
  const std::string slice = fmt::format("{}/daymark-bench-{}", *root, ::getpid());
  for (const char* level : levels)
    require(::mkdir((slice + level).c_str(), 0755) == 0, "no control group can be made: be root");
  const pid_t child = ::fork();
  if (child == 0) {
    measure(slice, std::max<std::size_t>(turns, 1));
    return 0;
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  for (std::size_t level = levels.size(); level > 0; --level)
    ::rmdir((slice + levels[level - 1]).c_str());
  return status == 0 ? 0 : 3;
}
