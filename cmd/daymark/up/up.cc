// daymark up and daymark down: start and stop all of Daymark on this machine.
#include "up/up.h"

#include <functional>
#include <sstream>
#include <thread>

#include "allocation/watch.h"
#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include "console/console.h"
#include <unistd.h>

#include "daymark/authority/client/charter_history.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/base/time.h"
#include "daymark/crypto/random.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/signals.h"
#include "daymark/node/exporter_driver.h"
#include "daymark/node/installation/background.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/first_start.h"
#include "daymark/node/installation/host_options.h"
#include "daymark/node/installation/invitations.h"
#include "daymark/node/installation/lifecycle.h"
#include "daymark/node/installation/production/handover.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/production/metering_fleet.h"
#include "daymark/node/installation/service_detection.h"
#include "daymark/node/installation/trust.h"
#include "daymark/order/charter/owner_profile.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/os/proc_fs.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::cli {

namespace {

/// Queries the vendors' libraries in child processes, and then the exporter at `exporter_url`, if
/// there is one. The result owns everything that it uses.
std::function<installation::GpuSurvey()> gpu_surveyor(const installation::Directory& directory,
                                                      const std::string& exporter_url,
                                                      const Session& session) {
  const std::shared_ptr<Clock> clock = session.clock();
  installation::GpuSources sources;
  sources.language = session.language();
  sources.open_vendors = [clock, root = directory.root()] {
    return device::open_isolated_vendors(*clock, {.directory = root});
  };
  if (!exporter_url.empty()) {
    sources.open_exporter = [clock, exporter_url] {
      return node::open_exporter(node::fetch_page_of(exporter_url), *clock);
    };
  }
  return [sources] { return installation::survey_gpus(sources); };
}

struct UpOptions {
  std::string directory;
  installation::SetupOptions setup;
  installation::HostOptions host;
  std::uint32_t hosts = 0;
  bool enforce = false;
  bool ephemeral = false;
  bool detach = false;
  bool no_browser = false;
};

/// Logs each option that was saved by an earlier start, because it can make this start fail.
Outcome<installation::HostOptions> host_options_for(const installation::Directory& directory,
                                                    const installation::HostOptions& given,
                                                    const Session& session) {
  DAYMARK_TRY(installation::HostOptions out, installation::with_saved_options(directory, given));
  const auto mention = [&](const char* flag, const std::string& typed, const std::string& used) {
    if (!typed.empty() || used.empty()) return;
    session.log(up_phrase::option_remembered.format(session.language(), flag, used));
  };
  mention("--metrics", given.metrics, out.metrics);
  mention("--job-labels", given.job_labels, out.job_labels);
  mention("--from-exporter", given.exporter, out.exporter);
  mention("--every", given.period, out.period);
  mention("--peak-tera-ops", given.peak, out.peak);
  return out;
}

/// Opens the console for a user at a desktop. A failure is only logged.
void show_console(const UpReport& report) {
  const bool wanted =
      ::isatty(STDOUT_FILENO) == 1 && has_browser() && !report.started.settings.joined;
  if (!wanted || !has_console()) return;
  const Outcome<void> opened =
      open_console(report.directory, report.started.context, report.now, report.language);
  if (!opened) write_log(LogLevel::warning, "up", describe(opened.error(), report.language));
}

/// The default terms allow one job to use the whole machine, even if the scheduler counts each die
/// as a GPU.
Outcome<void> start_enforcing(const installation::Directory& directory,
                              const installation::Settings& settings, const Session& session) {
  if (settings.joined) {
    return refuse(errc::usage_wrong, {},
                  up_phrase::enforce_on_joined_machine.format(session.language()));
  }
  DAYMARK_TRY(const std::vector<Byte> encoded, installation::read_current_charter(directory));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  if (order::is_metering_only(charter)) {
    return refuse(errc::usage_wrong, {},
                  up_phrase::enforce_on_metering_fleet.format(session.language()));
  }
  constexpr std::size_t usual_node = 8;
  std::size_t devices = 0;
  for (const installation::GovernedChip& chip : settings.chips)
    if (chip.part_of.empty()) devices += chip.devices;
  return installation::enforce(directory, devices == 0 ? usual_node : devices);
}

Outcome<installation::PartOptions> service_options_of(const UpOptions& options,
                                                      const installation::HostOptions& host,
                                                      const Session& session) {
  installation::PartOptions services;
  services.program = os::own_executable();
  if (services.program.empty()) return refuse(errc::file_not_read, "/proc/self/exe");
  services.clock_file = session.clock_file();
  services.host = installation::host_arguments(host);
  // Without this, the service would use the peak that is still saved.
  if (options.host.peak == "off") services.host.emplace_back("--peak-tera-ops=off");
  return services;
}

/// Writes to the log, because stdout may be a log file once the first summary has been printed.
void log_restart(const UpReport& report, const std::string& previous_authority) {
  const std::string& authority = report.started.context.authority;
  if (authority != previous_authority) {
    write_log(LogLevel::info, "up", "the authority's address is now " + authority);
    return;
  }
  write_log(
      LogLevel::info, "up",
      "the services were restarted because the GPUs, the address or the TLS key have changed");
  std::istringstream lines(report_text(report));
  for (std::string line; std::getline(lines, line);)
    write_log(LogLevel::info, "up", line);
}

/// Writes join.token for --hosts, and returns the text to print.
Outcome<std::string> invite_hosts(const UpReport& report, std::uint32_t hosts, Random& random) {
  const installation::InvitationRequest request{
      report.started.settings, report.started.charter, "host", {}, hosts};
  DAYMARK_TRY(const auto invitation,
              installation::invite(report.directory, request, report.now, random));
  const std::string file = report.directory.part("join.token");
  DAYMARK_CHECK(
      write_text(file, installation::print_token(invitation.token) + "\n", FileMode::secret));
  return up_phrase::hosts_token.format(report.language, file, hosts, to_rfc3339(invitation.expires),
                                       hosts == 1 ? "" : "s");
}

Outcome<void> announce_start(const UpReport& report, std::uint32_t hosts, const Session& session,
                             Random& random) {
  nlohmann::ordered_json document = report_json(report);
  std::string text = report_text(report);
  if (hosts != 0) {
    DAYMARK_TRY(const std::string invited, invite_hosts(report, hosts, random));
    document["join_token"] = report.directory.part("join.token");
    text += invited;
  }
  session.print(document, text);
  return {};
}

Outcome<UnixMillis> witnessed_time(const installation::Directory& directory,
                                   const installation::Context& context, ByteView in_force) {
  DAYMARK_TRY(const authority::AuthorityClient server,
              client_without_login(
                  {context.authority, context.credential, installation::trust_of(context)}));
  DAYMARK_TRY(const std::vector<Byte> first,
              read_file(directory.charter(), order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(in_force), "charter"));
  return client::fetch_witnessed_time(server, first, charter);
}

/// Deletes the keys that an amendment has replaced, once it has taken effect.
Outcome<void> delete_handed_over(const installation::Directory& directory,
                                 const installation::Context& context, Clock& clock,
                                 installation::HandoverWait& wait) {
  const auto fetch = [&]() -> Outcome<installation::CharterInForce> {
    const authority::AuthorityClient server(context.authority,
                                            {{}, installation::trust_of(context)});
    installation::CharterInForce out;
    DAYMARK_TRY(out.encoded, server.charter());
    if (const auto time = witnessed_time(directory, context, out.encoded)) out.witnessed_at = *time;
    return out;
  };
  return installation::finish_handover(directory, fetch, clock, wait);
}

/// Runs the installation until it is stopped.
Outcome<void> run_installation(const installation::Directory& directory, const UpOptions& options,
                               const Session& session,
                               std::optional<installation::Background>& background) {
  DAYMARK_TRY(const tlog::FolderLock lock, tlog::FolderLock::take(directory.root()));
  crypto::SystemRandom random;
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(const auto host, host_options_for(directory, options.host, session));
  installation::SetupOptions setup = options.setup;
  setup.survey = gpu_surveyor(directory, host.exporter, session);
  DAYMARK_TRY(installation::OpenedInstallation opened,
              installation::open_or_create(directory, setup, clock->now(), random));
  if (options.enforce) DAYMARK_CHECK(start_enforcing(directory, opened.settings, session));
  DAYMARK_TRY(installation::PartOptions services, service_options_of(options, host, session));
  const std::uint32_t hosts = opened.is_new ? options.hosts : 0;
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  std::jthread outage_watcher;
  std::string reported_authority;
  LoopPacer pacer;
  const net::ClockFollower follower(session.clock_file(), "up", pacer);
  installation::RunHooks hooks;
  hooks.pacer = &pacer;
  hooks.stop = stop.token();
  hooks.clock = clock.get();
  hooks.random = &random;
  hooks.survey = setup.survey;
  hooks.pause = [&](Millis span) { return stop.sleep(std::chrono::milliseconds(span.value)); };
  hooks.on_started = [&](const installation::Started& started) -> Outcome<void> {
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(started.charter), "charter"));
    const UpReport report{directory, started, charter, clock->now(), session.language()};
    const std::string previous = std::exchange(reported_authority, started.context.authority);
    if (!previous.empty()) {
      log_restart(report, previous);
      return {};
    }
    DAYMARK_CHECK(installation::save_host_options(directory, host));
    DAYMARK_CHECK(announce_start(report, hosts, session, random));
    if (!options.no_browser) show_console(report);
    if (background) DAYMARK_CHECK(background->ready(directory.log("up")));
    outage_watcher = watch_register_outage(directory.root(), *clock);
    return {};
  };
  installation::HandoverWait handover_wait;
  hooks.maintain = [&](const installation::Context& context) -> Outcome<void> {
    DAYMARK_CHECK(installation::maintain_metering_fleet(directory, context, clock->now(), random));
    return delete_handed_over(directory, context, *clock, handover_wait);
  };
  const Outcome<void> ran =
      installation::run_until_stopped(directory, std::move(opened), std::move(services), hooks);
  // A service that is stopped during its start has not failed.
  const bool was_stopped = !ran && ran.error().error.code == errc::interrupted;
  return was_stopped && setup.is_service && !background ? Outcome<void>{} : ran;
}

Outcome<Exit> up(const UpOptions& options, const Session& session) {
  const std::string& period = options.host.period;
  if (!period.empty() && period != "off" && !parse_duration(period)) {
    return refuse(errc::usage_wrong, "--every",
                  std::string(sentence(errc::duration_malformed, session.language())));
  }
  if (options.enforce && options.setup.metering_only) {
    return refuse(errc::usage_wrong, {},
                  up_phrase::enforce_on_metering_fleet.format(session.language()));
  }
  std::optional<installation::Background> background;
  if (options.detach) {
    DAYMARK_TRY(background, installation::Background::begin());
  }
  std::optional<TemporaryDirectory> ephemeral;
  if (options.ephemeral) {
    DAYMARK_TRY(TemporaryDirectory made, TemporaryDirectory::make());
    ephemeral.emplace(std::move(made));
  }
  const installation::Directory directory(ephemeral ? ephemeral->path()
                                                    : home_folder(options.directory));
  DAYMARK_CHECK(run_installation(directory, options, session, background));
  return Exit::success;
}

Outcome<Exit> down(const std::string& given, const Session& session) {
  const Language language = session.language();
  const installation::Directory directory(home_folder(given));
  if (!path_exists(directory.law())) {
    return refuse(errc::installation_none, directory.root(),
                  up_phrase::no_installation.format(language));
  }
  DAYMARK_TRY(const bool was_running, installation::stop_installation(directory, sleep_for));
  session.print({{"folder", directory.root()}, {"running", false}},
                was_running ? up_phrase::stopped.format(language, directory.root())
                            : up_phrase::not_running.format(language, directory.root()));
  return Exit::success;
}

void add_charter_options(CLI::App& command, installation::SetupOptions& setup) {
  const auto choose_profile = [&setup](const std::string& name) {
    (name == "metering" ? setup.metering_only : setup.owner_controlled) = true;
  };
  command
      .add_option_function<std::string>(
          "--profile", choose_profile,
          "Charter profile. With metering, one organisation runs a production fleet whose GPUs "
          "nobody can restrict. "
          "With owner-controlled, every suspension, policy, firmware order and amendment needs the "
          "owner, and GPUs return "
          "to observe-only mode if licences stop arriving (first start only)")
      ->check(CLI::IsMember({std::string("metering"), std::string(order::owner_profile_name)}))
      ->excludes("--join");
  command
      .add_option("--edition", setup.edition,
                  "Edition of the charter. Choose 2 only if hosts with an earlier release must "
                  "join (first start only; default: 3)")
      ->check(CLI::Range(2U, 3U))
      ->excludes("--join");
  command
      .add_option("--log-origin", setup.log_origin,
                  "Public name of the fleet's log, such as example.org/fleet (first start only; "
                  "default: a random name)")
      ->excludes("--join");
  command
      .add_option("--tls-ca", setup.tls_ca,
                  "File of CA certificates, or system, with which other machines verify the "
                  "authority or the proxy in front of it "
                  "(first start only; default: they pin its key)")
      ->excludes("--join");
}

void add_setup_options(CLI::App& command, installation::SetupOptions& setup) {
  command.add_option(
      "--listen", setup.listen,
      "HOST:PORT to listen on; without --join, the next four ports are also used (first start "
      "only; default: 127.0.0.1, port 7100 or the next free range)");
  command.add_option("--advertise", setup.advertise,
                     "HOST, HOST:PORT or URL at which other machines reach this one, behind NAT or "
                     "a proxy or by a DNS name (default: as in --listen)");
  command.add_option(
      "--gpu-source", setup.chips,
      "GPUs to use: detect, simulated:N or replay:FILE (default: as at the first start, or detect, "
      "which simulates eight GPUs if the machine has none and this is not a service)");
  command.add_option(
      "--location", setup.location,
      "LAT,LON of this machine's beacon, in degrees (first start only; default: 0,0)");
  command.add_option(
      "--parties", setup.parties,
      "Directory with the parties' public keys: owner.pub, maker.pub, regulator.pub and "
      "authority.pub (first start only; default: generate all keys on this machine)");
  CLI::Option* join = command.add_option("--join", setup.join,
                                         "Join an existing fleet with this token from `daymark "
                                         "fleet token`, or a file that contains it");
  add_charter_options(command, setup);
  add_with_default(command, "--as", setup.role,
                   "Role to join as: host, or one or more of witness, mirror and beacon, separated "
                   "by commas. Each service uses the next port")
      ->needs(join);
}

}  // namespace

void define_up(CLI::App& command, Session& session) {
  auto options = std::make_shared<UpOptions>();
  CLI::Option* directory = add_installation_option(command, options->directory);
  add_setup_options(command, options->setup);
  command
      .add_option("--hosts", options->hosts,
                  "Write a join token for this many hosts to join.token in the installation "
                  "directory (first start only)")
      ->check(CLI::Range(1U, machines_max))
      ->excludes("--join");
  command.add_flag("--enforce", options->enforce,
                   "Issue licences and enforce the limits in terms.json after the notice period");
  command.add_option("--metrics", options->host.metrics,
                     "HOST:PORT on which to serve GPU metrics for Prometheus, or off. Anyone who "
                     "reaches the address can read them (default: as at the last start, or off)");
  command
      .add_option("--job-labels", options->host.job_labels,
                  "Whether the GPU metrics name each job, account, pod and namespace (default: as "
                  "at the last start, or off)")
      ->check(CLI::IsMember({"on", "off"}));
  command.add_option("--from-exporter", options->host.exporter,
                     "Read GPU telemetry from a DCGM exporter at http://HOST:PORT/metrics instead "
                     "of the driver, or off (default: as at the last start, or off)");
  command.add_option("--every", options->host.period,
                     "Interval between GPU samples (default: as at the last start, or 1s)");
  add_peak_option(command, options->host.peak);
  command
      .add_flag("--ephemeral", options->ephemeral,
                "Use a temporary directory and delete it on exit")
      ->excludes(directory);
  command.add_flag("--detach", options->detach, "Run in the background until `daymark down`");
  command.add_flag("--no-browser", options->no_browser, "Do not open the web console");
  command.footer("Example: daymark up");
  command.callback([options, &command, &session] {
    if (!command.get_subcommands().empty()) return;
    options->setup.language = session.language();
    options->setup.is_service =
        installation::is_service(installation::read_launch_facts(options->detach));
    session.run([&] { return localised_outcome(session.language(), up(*options, session)); });
  });
}

void define_down(CLI::App& command, Session& session) {
  auto directory = std::make_shared<std::string>();
  add_installation_option(command, *directory);
  command.footer("Example: daymark down");
  session.on_run(command, [directory, &session] {
    return localised_outcome(session.language(), down(*directory, session));
  });
}

}  // namespace daymark::cli
