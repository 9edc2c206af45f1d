// How long a job waits for its permit, with the host service running: bench_permits [TIMES].
// Governors without a charter answer as those with one do: a signature a permit.
#include <atomic>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <thread>

#include "figures.h"
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/agent/governor_host.h"
#include "daymark/agent/transport.h"
#include "daymark/base/error_table.h"
#include "daymark/base/file.h"
#include "daymark/cbor/encode.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/permits/enforcement_loop.h"
#include "daymark/node/service.h"
#include "daymark/os/cgroup.h"

namespace {

using namespace daymark;
using bench::require;
using SteadyClock = std::chrono::steady_clock;

constexpr const char* recording = DAYMARK_SOURCE_DIR "/data/telemetry/h100_nanogpt_baseline.csv";
constexpr double peak_tera_ops = 989.4;

/// Notes when the newest permit stood; what it opens does not matter here.
class NotingGate final : public kernel::DeviceGate {
 public:
  [[nodiscard]] Outcome<void> permit(kernel::GroupId /*group*/, Millis life) override {
    if (life.value > 0) stood = SteadyClock::now().time_since_epoch().count();
    return {};
  }

  [[nodiscard]] Outcome<void> open_to_all(bool /*open*/) override { return {}; }

  [[nodiscard]] Outcome<Attempts> attempts() override { return {}; }

  std::atomic<std::int64_t> stood{0};
};

class Folder {
 public:
  explicit Folder(std::string path) : path_(std::move(path)) {
    require(std::filesystem::create_directories(path_), "no folder could be made");
  }

  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
  Folder(Folder&&) = delete;
  Folder& operator=(Folder&&) = delete;

  ~Folder() {
    std::error_code none;
    std::filesystem::remove_all(path_, none);
  }

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

node::ServiceOptions service_at(const std::string& folder) {
  node::ServiceOptions out;
  out.folder = folder;
  out.chips = {{"gpu0", "H100", "bench-0", std::string(installation::shipped_recording), 0}};
  out.account = [](const installation::GovernedChip& /*chip*/) {
    usage::AccountOptions how;
    how.peak_tera_ops = peak_tera_ops;
    return Outcome<usage::AccountOptions>(how);
  };
  out.recording = recording;
  return out;
}

/// What the governor itself needs, in this process.
double answer_time(agent::GovernorHost& governor, const JobId& job) {
  governor::PermitRequest request;
  request.job = job;
  request.duration = hours(1);
  const std::vector<Byte> encoded =
      cbor::encode([&](cbor::Writer& writer) { governor::write_permit_request(request, writer); });
  return bench::microseconds_of(
      [&] { require(!governor.answer(encoded).empty(), "the governor says nothing"); });
}

void measure_decisions(const std::string& folder, const std::string& socket, std::size_t times) {
  SystemClock clock;
  crypto::SystemRandom random;
  agent::GovernorGround ground;
  ground.folder = folder;
  ground.peak = {{990}};
  auto governor = agent::GovernorHost::open(ground, clock, random);
  require(governor.has_value(), "no governor begins");
  permits::GpuAllocator desk({{"gpu0", agent::socket_transport(socket)}});
  const JobId job{random.draw<JobId::size>()};
  permits::GpuRequest one;
  one.chips = one.world = 1;
  std::vector<double> own;
  std::vector<double> all;
  for (std::size_t i = 0; i < times; ++i) {
    own.push_back(answer_time(*governor, job));
    all.push_back(bench::microseconds_of(
        [&] { require(desk.get({job, one, hours(1), true}).has_value(), "there is no permit"); }));
  }
  desk.end(job);
  const double more = bench::median(all) - bench::median(own);
  bench::print_spread({"permit.governor", "a governor's own answer to a job", "µs"}, own);
  bench::print_value({"permit.decision", "what the way to it adds to a decision", "µs", 50}, more,
                     times);
}

/// From the making of a job's control group until its permit stands.
void measure_births(const std::string& folder, const std::string& socket, std::size_t times) {
  SystemClock clock;
  crypto::SystemRandom random;
  NotingGate gate;
  permits::CgroupJobControl work;
  const auto root = os::find_cgroup("/");
  const std::string slice =
      (root ? *root : folder) + "/daymark-bench-" + std::to_string(::getpid()) + "-slurm";
  require(::mkdir(slice.c_str(), 0755) == 0, "no control group can be made: it needs root");
  permits::EnforcingOptions how;
  how.folder = installation::Directory(folder);
  how.root = slice.substr(0, slice.rfind('/'));
  how.slices = {slice};
  const Folder notes(folder + "/jobs");
  how.places.notes = notes.path();
  permits::EnforcingPeers peers;
  peers.gate = &gate;
  peers.work = &work;
  peers.chips = {{"gpu0", agent::socket_transport(socket)}};
  peers.clock = &clock;
  peers.random = &random;
  const std::jthread keeping([&](const std::stop_token& stop) {
    require(permits::run_enforcement_loop(how, std::move(peers), stop).has_value(),
            "the enforcement loop failed");
  });
  std::this_thread::sleep_for(std::chrono::milliseconds(500));
  std::vector<double> births;
  for (std::size_t i = 0; i < times; ++i) {
    const std::string job = fmt::format("{}/job_{}", slice, i + 1);
    // As in Slurm, the prolog records the job before its cgroup appears.
    const std::string note = fmt::format("{}/slurm-{}", notes.path(), i + 1);
    require(write_text(note, fmt::format("SLURM_JOB_ID={}\nSLURM_JOB_GPUS=0\n", i + 1)).has_value(),
            "the job could not be recorded");
    gate.stood = 0;
    const auto deadline = SteadyClock::now() + std::chrono::seconds(10);
    const std::int64_t began = SteadyClock::now().time_since_epoch().count();
    require(::mkdir(job.c_str(), 0755) == 0, "no control group can be made");
    while (gate.stood == 0) {
      require(SteadyClock::now() < deadline, "a job got no permit");
      std::this_thread::sleep_for(std::chrono::microseconds(100));
    }
    births.push_back(static_cast<double>(gate.stood - began) / 1e6);
    require(::rmdir(job.c_str()) == 0, "the control group stays");
    std::filesystem::remove(note);
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  ::rmdir(slice.c_str());
  bench::print_spread({"permit.birth", "from a job's control group to its permit", "ms"}, births);
}

}  // namespace

int main(int argc, char** argv) {
  const std::size_t times =
      argc > 1 ? std::strtoul(argv[1], nullptr, 10) : 200;  // NOLINT(cert-err34-c)
  const Folder folder(fmt::format("{}/daymark-permits-{}",
                                  std::filesystem::temp_directory_path().string(), ::getpid()));
  SystemClock clock;
  crypto::SystemRandom random;
  const authority::AuthorityClient nobody("http://127.0.0.1:0");  // No server can have port 0.
  auto service = node::Service::open(service_at(folder.path()), {&clock, &random, &nobody});
  if (!service) fmt::print(stderr, "{}\n", describe(service.error()));
  require(service.has_value(), "the host service does not begin");
  const std::jthread running([&](const std::stop_token& stop) { service->run(stop); });
  const std::string socket = installation::Directory(folder.path()).socket("gpu0");
  measure_decisions(folder.path() + "/beside", socket, times);
  measure_births(folder.path(), socket, times);
  return 0;
}
