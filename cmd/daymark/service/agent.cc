// daymark service agent: relays messages between one GPU's governor and the fleet.
#include "daymark/agent/agent.h"

#include <chrono>
#include <utility>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/governor_access.h"
#include "common/home.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include <fcntl.h>
#include <sys/file.h>

#include "daymark/agent/metering/live_meter.h"
#include "daymark/agent/metering/meter.h"
#include "daymark/agent/metering/metering_state.h"
#include "daymark/agent/metering/usage_recorder.h"
#include "daymark/agent/progress_summary.h"
#include "daymark/agent/round.h"
#include "daymark/agent/transport.h"
#include "daymark/authority/client/several_authorities.h"
#include "daymark/base/log.h"
#include "daymark/crypto/random.h"
#include "daymark/device/isolation/driver_release.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/signals.h"
#include "daymark/node/service_setup.h"
#include "daymark/usage/record_file.h"

namespace daymark::cli {

namespace {

struct AgentRunOptions {
  agent::AgentOptions agent;
  agent::ReplayMeterOptions meter;
  std::string live_meter;  ///< The vendor whose driver meters the GPU.
  std::string nvml = device::nvml_name;
  std::string socket;
  AuthorityAccess authority;
  AuthorityAccess standby;  ///< A second authority of the fleet; may be empty.
  std::vector<std::string> beacons;
  agent::ChipLabel label;  ///< If it has a model, the agent requests enrolment.
  std::string state_file;
  std::string metrics_file;
  std::string outbox;
  std::string records_file;
  std::string ranging = "1h";
  std::string renewal = "6h";
  std::uint32_t poll_ms = 200;
};

Outcome<agent::AgentOptions> agent_options(const AgentRunOptions& options) {
  agent::AgentOptions out = options.agent;
  DAYMARK_TRY(out.ranging_period, duration_argument("--ranging", options.ranging));
  DAYMARK_TRY(out.renewal_period, duration_argument("--renewal", options.renewal));
  for (const std::string& address : options.beacons) {
    out.beacons.push_back({out.beacons.size(), address});
  }
  return out;
}

/// Detects whether another agent serves the same governor, with a file lock next to the socket.
class AgentLock {
 public:
  explicit AgentLock(const std::string& socket)
      : file_(::open((socket + ".agent").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)),
        first_(!file_.is_open() || ::flock(file_.get(), LOCK_EX | LOCK_NB) == 0) {}

  [[nodiscard]] bool is_first() const { return first_; }

 private:
  net::Descriptor file_;
  bool first_;
};

/// Meters the GPU, replays a recording, or meters nothing.
Outcome<void> add_meter(const AgentRunOptions& options, Clock& clock, agent::AgentPeers& peers) {
  if (!options.meter.telemetry_file.empty()) {
    DAYMARK_TRY(peers.meter, agent::replay_meter(options.meter, clock));
    return {};
  }
  if (options.live_meter.empty()) return {};
  agent::MeteredChip chip{options.label.serial, {}};
  DAYMARK_TRY(chip.account, account_options_of(options.label.model));
  device::Isolation isolation{.directory = home_folder()};
  isolation.libraries.nvidia = {options.nvml};
  agent::LiveMeterOptions live;
  live.chips.push_back(std::move(chip));
  live.sources.push_back(node::isolated_source(options.live_meter, clock, isolation));
  live.check_not_released = [directory = isolation.directory, &clock] {
    return device::check_not_released(directory, clock.now());
  };
  live.on_change = [](std::size_t /*chip*/, const Outcome<void>& state) {
    agent::log_metering_state("agent", state);
  };
  DAYMARK_TRY(agent::LiveMeter meter, agent::LiveMeter::create(std::move(live), clock));
  const auto running = std::make_shared<agent::RunningMeter>(std::move(meter));
  peers.meter = agent::reading_of(running, 0);
  peers.metering = [running] { return running->state(0); };
  return {};
}

/// The beacon addresses are stored next to the agent's other files.
std::string beacons_file_of(const AgentRunOptions& options) {
  if (!options.outbox.empty()) return options.outbox + "/beacons";
  return (options.state_file.empty() ? options.socket : options.state_file) + ".beacons";
}

void run_rounds(agent::Round& round, const agent::Agent& agent, const AgentRunOptions& options,
                StopFlag& stop, const Session& session) {
  const net::ClockFollower follower(session.clock_file(), "agent", stop.pacer());
  do {
    if (stop.pacer().is_pass_requested()) round.skip_backoff();
    round.run(stop.token());
    stop.pacer().set_summary(agent::progress_summary(agent.state()));
  } while (!stop.sleep(std::chrono::milliseconds(options.poll_ms)));
}

Outcome<Exit> run_agent(const AgentRunOptions& options, const Session& session) {
  DAYMARK_TRY(agent::AgentOptions how, agent_options(options));
  // This must precede all threads, which would otherwise receive the signals themselves.
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  const std::unique_ptr<Clock> clock = session.clock();
  crypto::SystemRandom random;
  const governor::Transport channel = agent::socket_transport(options.socket);
  governor::Client governor(channel);
  DAYMARK_TRY(const authority::AuthorityClient main, client_of(options.authority));
  std::vector<const authority::ChipServices*> members{&main};
  std::optional<authority::AuthorityClient> standby;
  if (!options.standby.url.empty()) {
    DAYMARK_TRY(standby, client_of(options.standby));
    members.push_back(&*standby);
  }
  const authority::SeveralAuthorities authority(std::move(members));
  agent::AgentPeers peers{&governor, &authority, clock.get(), &random, {}, nullptr, channel};
  DAYMARK_CHECK(add_meter(options, *clock, peers));
  agent::Outbox outbox;
  if (!options.outbox.empty()) {
    DAYMARK_TRY(outbox, agent::Outbox::open(options.outbox));
  }
  peers.outbox = &outbox;
  peers.credential = main.credential_hash();
  std::optional<agent::UsageRecorder> recorder;
  if (!options.records_file.empty()) {
    DAYMARK_TRY(usage::RecordFile records, usage::RecordFile::open(options.records_file));
    recorder.emplace(governor, std::move(records), random);
    peers.count_usage = std::bind_front(&agent::UsageRecorder::count, &*recorder);
  }
  agent::Agent agent(std::move(how), std::move(peers));
  agent::Round round(
      agent, governor, main,
      {options.label, options.beacons.empty(), options.state_file, options.metrics_file, "agent",
       beacons_file_of(options), standby ? &*standby : nullptr});
  const AgentLock lock(options.socket);
  if (!lock.is_first()) {
    write_log(LogLevel::info, "agent",
              "another agent already serves this governor; running both is harmless");
  }
  run_rounds(round, agent, options, stop, session);
  return Exit::success;
}

/// Returns the option --meter.
CLI::Option* add_meter_options(CLI::App& command, AgentRunOptions& options) {
  CLI::Option* replay = command.add_option("--replay-meter", options.meter.telemetry_file,
                                           "Replay this telemetry file instead of metering a GPU");
  CLI::Option* live =
      command
          .add_option("--meter", options.live_meter,
                      "Meter the GPU named by --serial through this vendor's driver")
          ->check(CLI::IsMember({"nvidia"}))
          ->excludes(replay);
  command.add_option("--records", options.records_file,
                     "File in which to store the usage records that the governor has counted");
  add_with_default(command, "--nvml", options.nvml,
                   "Name or path of NVIDIA's management library (NVML)");
  command.add_option("--replay-gpu", options.meter.gpu, "Index of the GPU whose samples to replay");
  command.add_flag("--replay-again", options.meter.again, "Restart the recording when it ends");
  return live;
}

}  // namespace

void define_service_agent(CLI::App& command, Session& session) {
  auto options = std::make_shared<AgentRunOptions>();
  add_governor_socket(command, options->socket)->required();
  add_authority_options(command, options->authority, "URL of the authority")->required();
  add_other_authority(command, options->standby, "standby",
                      "URL of a second authority of the same fleet, which is also queried");
  command.add_option(
      "--beacon-address", options->beacons,
      "Beacon addresses as HOST:PORT, in the charter's order (default: query the authority)");
  CLI::Option* model = command.add_option(
      "--gpu-model", options->label.model,
      "Model of the GPU. If given, the agent requests enrolment until the parties have signed");
  CLI::Option* serial = command
                            .add_option("--serial", options->label.serial,
                                        "Serial number of the GPU, for the enrolment request")
                            ->needs(model);
  command.add_option("--state", options->state_file,
                     "Write the agent's current state to this file");
  command.add_option("--metrics-file", options->metrics_file,
                     "Write metrics to this file (*.prom) for the Prometheus textfile collector");
  command.add_option(
      "--outbox", options->outbox,
      "Directory for receipts that the authority has not accepted yet, and for beacon addresses");
  add_with_default(command, "--ranging", options->ranging,
                   "Interval between round-trip measurements");
  add_with_default(command, "--renewal", options->renewal, "Interval between licence renewals");
  command.add_flag("--busy-ranging", options->agent.patience.busy,
                   "Make the governor busy-poll for challenges. This uses a full core for up to "
                   "two seconds per beacon and tightens distance bounds by kilometres");
  add_with_default(command, "--poll-ms", options->poll_ms,
                   "Interval between the agent's cycles, in milliseconds of real time");
  add_meter_options(command, *options)->needs(serial);
  command.footer("Example: daymark service agent --governor g.sock --authority URL");
  session.on_run(command, [options, &session] { return run_agent(*options, session); });
}

}  // namespace daymark::cli
