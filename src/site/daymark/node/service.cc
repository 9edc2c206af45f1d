#include "daymark/node/service.h"

#include <algorithm>
#include <thread>

#include "daymark/agent/agent_metrics.h"
#include "daymark/agent/errors.h"
#include "daymark/agent/progress_summary.h"
#include "daymark/agent/transport.h"
#include "daymark/agent/words.h"
#include "daymark/authority/client/sync_client.h"
#include "daymark/base/error_table.h"
#include "daymark/base/log.h"
#include "daymark/base/loop_pacer.h"
#include "daymark/base/mutex.h"
#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"
#include "daymark/governor/message.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/endpoint.h"
#include "daymark/net/http/http_server.h"
#include "daymark/net/unix_socket.h"
#include "daymark/node/gate_report.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/metering_internal.h"
#include "daymark/node/metrics.h"
#include "daymark/node/opening_report.h"
#include "daymark/node/refusals.h"
#include "daymark/node/service_setup.h"
#include "daymark/node/summary_sender.h"
#include "daymark/order/fence_timing.h"

namespace daymark::node {

namespace {

std::vector<Byte> refusal(Errc code) {
  ByteArray<64> space{};
  const auto written = governor::write_refusal(Error{code}, space);
  return written ? std::vector<Byte>(written->begin(), written->end()) : std::vector<Byte>();
}

/// Logs the failure of a step that the service can do without.
void log_failure(const Outcome<void>& done) {
  if (!done) write_log(LogLevel::warning, "host", describe(done.error()));
}

/// Chooses the pause between agent rounds. It is short after a change, and then backs off.
class PollBackoff {
 public:
  explicit PollBackoff(Millis longest) : longest_(longest) {}

  [[nodiscard]] Millis pause_after(const std::vector<std::unique_ptr<NodeChip>>& chips) {
    constexpr Millis shortest = seconds(1);
    std::vector<Activity> now;
    std::ranges::transform(chips, std::back_inserter(now), activity_of);
    // A stopped GPU may only need new round trips. A round without changes sends no request.
    const bool waits = std::ranges::any_of(now, [](const Activity& one) { return !one.works; });
    const bool same = std::exchange(seen_, now) == now;
    pause_ = same && !waits ? std::min(pause_ + pause_, longest_) : std::min(shortest, longest_);
    const bool is_fenced =
        std::ranges::any_of(chips, [](const auto& chip) { return chip->state().watches_fence; });
    return is_fenced ? std::min(pause_, order::fence_round_pause_max) : pause_;
  }

 private:
  /// The values that change when an order or a licence arrives.
  struct Activity {
    bool works = false;
    std::uint64_t taken = 0;
    std::uint64_t refused = 0;

    friend bool operator==(const Activity&, const Activity&) = default;
  };

  [[nodiscard]] static Activity activity_of(const std::unique_ptr<NodeChip>& chip) {
    const agent::AgentState& state = chip->state();
    return {agent::may_work(state.status.status.standing),
            state.orders_applied + state.licences_accepted, state.status.status.refusal_total};
  }

  Millis longest_;
  Millis pause_;
  std::vector<Activity> seen_;
};

}  // namespace

struct Service::Core {
  Core(ServiceOptions chosen, const NodePeers& shared)
      : options(std::move(chosen)),
        peers(shared),
        metering(options, [this] { start_round(); }),
        sync(*peers.authority, {options.poll, [this] { start_round(); }}, *peers.clock, jitter) {
    peers.sync = &sync;
  }

  [[nodiscard]] Outcome<void> open_chips();
  [[nodiscard]] Outcome<void> listen();
  [[nodiscard]] Outcome<void> listen_for_metrics();
  [[nodiscard]] std::vector<Byte> answer(ByteView received);
  [[nodiscard]] net::HttpResponse answer_http(const net::HttpRequest& request) const;
  [[nodiscard]] net::HttpResponse health() const;
  [[nodiscard]] std::string metrics() const;

  [[nodiscard]] bool is_retired(const NodeChip& chip) const {
    return installation::is_retired(installation::Directory(options.folder), chip.name());
  }

  /// Ends the agents' pause, so that they act on news or a change of metering at once.
  void start_round() { pacer.wake(); }

  [[nodiscard]] std::string catch_up_with_clock(const std::stop_token& stop);
  void run_agents(const std::stop_token& stop);
  void run_round(const std::stop_token& stop);
  void count_rest();
  void write_agents_page();

  ServiceOptions options;
  NodePeers peers;
  mutable Mutex mutex;
  LoopPacer pacer;
  Metering metering;            ///< Its threads use the members above.
  crypto::SystemRandom jitter;  ///< `peers.random` need not be thread-safe.
  authority::sync::Client sync;
  std::vector<std::unique_ptr<NodeChip>> chips;
  std::optional<UsageUpload> usage_upload;  ///< It exists once the GPUs have been opened.
  std::string host = host_name();
  std::optional<net::FrameServer> socket;
  std::optional<net::HttpServer> http;
  std::optional<authority::GateOpening> seen_opening;  ///< Used by the socket's thread.
  /// The agents' metrics from the latest round.
  std::string agents_page DAYMARK_GUARDED_BY(mutex);
};

Outcome<void> Service::Core::open_chips() {
  DAYMARK_CHECK(metering.open(peers));
  DAYMARK_TRY(const Digest program, agent::own_program());
  const installation::Directory directory(options.folder);
  for (std::size_t i = 0; i < options.chips.size(); ++i) {
    NodeChipOptions how;
    how.ground.maker = options.maker;
    how.ground.peak = metering.peak(i);
    how.ground.program = program;
    how.agent = options.agent;
    how.applies = options.applies;
    how.charter = options.charter;
    how.is_absent = [this, i] { return metering.is_absent(i); };
    how.metering = [this, i] { return metering.state(i); };
    DAYMARK_TRY(agent::MeterReading meter, metering.reading(i, *peers.clock));
    how.on_readings = std::bind_front(&Metering::store_activity, &metering, i);
    how.meter = with_refusals(std::move(meter),
                              {directory.refusals(options.chips[i].name), directory.labels(),
                               metering.peak(i), directory.openings(options.chips[i].name)});
    DAYMARK_TRY(auto chip, NodeChip::open(directory, options.chips[i], std::move(how), peers));
    chips.push_back(std::move(chip));
  }
  usage_upload.emplace(directory, chips, peers);
  return {};
}

Outcome<void> Service::Core::listen() {
  net::FrameServerOptions how;
  how.path = installation::Directory(options.folder).host_socket();
  how.idle_period = seconds(1);
  how.on_idle = [this] {
    for (const std::unique_ptr<NodeChip>& chip : chips)
      chip->advance();
    const auto opening = read_gate_opening(installation::Directory(options.folder));
    if (std::exchange(seen_opening, opening) != opening) start_round();
  };
  DAYMARK_TRY(socket, net::FrameServer::listen(
                          std::move(how), [this](ByteView received) { return answer(received); }));
  return {};
}

/// If there is only one GPU, a request need not name it.
std::vector<Byte> Service::Core::answer(ByteView received) {
  const agent::AddressedRequest asked = agent::read_address(received);
  if (asked.chip.empty() && chips.size() == 1) return chips.front()->answer(asked.request);
  const auto found = std::ranges::find(chips, asked.chip, &NodeChip::name);
  return found == chips.end() ? refusal(errc::agent_chip_unknown) : (*found)->answer(asked.request);
}

Outcome<void> Service::Core::listen_for_metrics() {
  if (options.figures.empty()) return {};
  DAYMARK_TRY(const net::Endpoint endpoint,
              about(net::parse_endpoint(options.figures), options.figures));
  net::HttpServerOptions how;
  how.address = options.figures.substr(0, options.figures.rfind(':'));
  how.port = endpoint.port;
  how.allow_public = options.allow_public;
  DAYMARK_TRY(http, net::HttpServer::listen(how, [this](const net::HttpRequest& request) {
                return answer_http(request);
              }));
  return {};
}

net::HttpResponse Service::Core::answer_http(const net::HttpRequest& request) const {
  if (request.path == "/healthz") return health();
  if (request.path != "/metrics") return net::text_response(404, "Metrics are served at /metrics.");
  return {200, std::string(openmetrics_type), metrics(), {}};
}

/// Every governor must respond, because one that can't save its state refuses all work.
net::HttpResponse Service::Core::health() const {
  for (const std::unique_ptr<NodeChip>& chip : chips) {
    governor::Client client(
        [&](ByteView request) -> Outcome<std::vector<Byte>> { return chip->answer(request); });
    const auto answered = client.identify();
    if (!answered) return net::text_response(503, chip->name() + ": " + describe(answered.error()));
  }
  return net::text_response(200, "ok");
}

std::string Service::Core::metrics() const {
  std::vector<ChipMetrics> seen;
  for (std::size_t i = 0; i < chips.size(); ++i) {
    if (options.chips[i].is_simulated() || is_retired(*chips[i])) continue;
    Outcome<void> state = metering.state(i);
    if (!state && state.error().error.code == errc::device_extra_entry) continue;
    seen.push_back({chips[i]->name(), metering.last_reading(i), std::move(state)});
    if (options.labels_jobs) seen.back().jobs = metering.jobs_on(i);
  }
  const std::string extra = options.extra_metrics ? options.extra_metrics() : "";
  const MutexLock guard(mutex);
  return accelerator_metrics(seen, host) + extra + agents_page;
}

void Service::Core::write_agents_page() {
  std::vector<const agent::AgentState*> states;
  states.reserve(chips.size());
  for (const std::unique_ptr<NodeChip>& chip : chips)
    if (!is_retired(*chip)) states.push_back(&chip->state());
  Exposition page(ExpositionForm::open_metrics);
  agent::add_agent_metrics(states, page);
  const MutexLock guard(mutex);
  agents_page = page.finish();
}

/// The statements are sent before the state files are written, so that whoever reads a state there
/// usually finds it at the authority too.
void Service::Core::run_round(const std::stop_token& stop) {
  const std::string prefix = installation::host_name() + "/";
  std::size_t relayed = 0;
  for (; relayed < chips.size() && !stop.stop_requested(); ++relayed) {
    NodeChip& chip = *chips[relayed];
    if (pacer.is_pass_requested()) chip.round().skip_backoff();
    chip.round().relay(stop);
    if (chip.state().status.status.standing != governor::Standing::unprovisioned)
      sync.set_name(chip.state().chip, prefix + chip.name());
  }
  if (usage_upload && usage_upload->step(pacer.is_pass_requested())) start_round();
  sync.end_round(seconds(2));
  for (std::size_t i = 0; i < relayed; ++i)
    chips[i]->round().report();
  write_agents_page();
  if (!pacer.is_pass_requested()) return;
  std::string summary;
  for (const std::unique_ptr<NodeChip>& chip : chips)
    summary += agent::progress_summary(chip->state());
  pacer.set_summary(std::move(summary));
}

void Service::Core::run_agents(const std::stop_token& stop) {
  PollBackoff backoff(options.poll);
  agent::Teller outages("host");
  bool was_reached = true;
  OpeningReporter openings{installation::Directory(options.folder)};
  GateReporter gate{installation::Directory(options.folder)};
  while (!stop.stop_requested()) {
    run_round(stop);
    const Outcome<void> reached = sync.state();
    outages.tell(reached);
    if (reached && !was_reached)
      write_log(LogLevel::info, "host", "connected to the authority again");
    was_reached = reached.has_value();
    if (!reached && options.on_outage) options.on_outage();
    // If these fail, a later round tries again.
    if (reached && !stop.stop_requested()) (void)openings.report(*peers.authority);
    if (reached && !stop.stop_requested()) (void)gate.report(*peers.authority, peers.clock->tick());
    pacer.pause(backoff.pause_after(chips), stop);
  }
}

std::string Service::Core::catch_up_with_clock(const std::stop_token& stop) {
  metering.sample_now(stop);
  const std::string agents = pacer.run_pass(stop);
  return agents + std::to_string(sync.flush(stop));
}

void Service::Core::count_rest() {
  metering.stop();
  for (const std::unique_ptr<NodeChip>& chip : chips)
    log_failure(chip->count_rest());
  // What does not arrive now is sent after the next start.
  if (usage_upload) (void)usage_upload->step(true);
  sync.end_round(seconds(2));
}

Outcome<Service> Service::open(ServiceOptions options, const NodePeers& peers) {
  auto core = std::make_unique<Core>(std::move(options), peers);
  DAYMARK_CHECK(core->open_chips());
  DAYMARK_CHECK(core->listen());
  DAYMARK_CHECK(core->listen_for_metrics());
  return Service(std::move(core));
}

Service::Service(std::unique_ptr<Core> core) : core_(std::move(core)) {}

Service::Service(Service&&) noexcept = default;
Service& Service::operator=(Service&&) noexcept = default;
Service::~Service() = default;

void Service::run(const std::stop_token& stop) {
  // The servers stop with their threads, so that an exception ends the process instead of leaving
  // it alive without its agents.
  const auto serve = [](const std::stop_token& ending, auto* server) {
    const std::stop_callback on_end(ending, [server] { server->stop(); });
    server->run();
  };
  const net::ClockFollower follower(core_->options.clock_file, "host",
                                    std::bind_front(&Core::catch_up_with_clock, core_.get()));
  const std::jthread answering(serve, &*core_->socket);
  std::jthread serving;
  if (core_->http) serving = std::jthread(serve, &*core_->http);
  core_->run_agents(stop);
  core_->count_rest();
}

std::string Service::metrics() const {
  return core_->metrics();
}

}  // namespace daymark::node
