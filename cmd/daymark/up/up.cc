// daymark up and daymark down: start and stop all of Daymark on this machine.
#include <charconv>
#include <filesystem>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "common/stop_flag.h"
#include "common/temporary_directory.h"
#include "console/console.h"
#include "pod/watch.h"
#include "up/detach.h"
#include "up/handover.h"
#include "up/report.h"
#include "up/settings.h"
#include "up/subcommands.h"
#include <fmt/format.h>

#include "daymark/authority/client.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/base/time.h"
#include "daymark/crypto/random.h"
#include "daymark/net/errors.h"
#include "daymark/net/signals.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/logs.h"
#include "daymark/node/installation/start.h"
#include "daymark/order/check.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/log_disk.h"

namespace daymark::cli {

namespace {

namespace fs = std::filesystem;
using installation::Directory;
using installation::Settings;

constexpr std::chrono::milliseconds look_every{100};
constexpr Millis end_patience = seconds(5);
constexpr unsigned looks_between_handovers = 50;

/// Waits for the first licences, which take some seconds; 0 where they don't come.
UnixMillis wait_for_limits(const Directory& folder, const installation::Context& context,
                           StopFlag& stop) {
  if (!installation::is_enforcing(folder)) return {};
  constexpr int looks = 150;
  UnixMillis from{};
  for (int i = 0; i < looks && from.value == 0 && !stop.sleep(look_every); ++i)
    from = installation::limited_from(context);
  return from;
}

/// `up --parties` of an earlier release made such charters.
bool is_unfair(const installation::Context& context) {
  if (context.trial) return false;
  const auto encoded =
      authority::AuthorityClient(context.authority, {{}, {{}, context.tls_pin}}).charter();
  if (!encoded) return false;
  const Result<order::Charter> charter = order::parse_charter(*encoded);
  return charter && !order::check_charter(*charter).empty();
}

/// Until somebody stops it; `now_and_then` is done every few seconds.
void look_after(supervisor::Supervisor& parts, StopFlag& stop,
                const std::function<Outcome<void>()>& now_and_then) {
  SystemClock real;
  for (unsigned i = 0; !stop.sleep(look_every); ++i) {
    parts.look(real.tick());
    if (i % looks_between_handovers != 0) continue;
    const Outcome<void> done = now_and_then();
    if (!done) write_log(LogLevel::warning, "up", describe(done.error()));
  }
}

std::vector<std::string> host_arguments(const UpOptions& options) {
  std::vector<std::string> out;
  for (const auto& [name, value] :
       {std::pair{"--figures", options.figures}, std::pair{"--from-exporter", options.exporter},
        std::pair{"--every", options.period}})
    if (!value.empty()) out.insert(out.end(), {name, value});
  return out;
}

/// Opens the console for a user at a desktop. A failure is only logged.
void show_console(const UpReport& report) {
  std::error_code none;
  const bool wanted = ::isatty(STDOUT_FILENO) == 1 && has_browser() && !report.settings.joined;
  if (!wanted || !fs::exists(console_file(), none)) return;
  const Outcome<void> opened =
      open_console(report.folder, report.context, report.now, report.language);
  if (!opened) write_log(LogLevel::warning, "up", describe(opened.error(), report.language));
}

/// Runs the installation until it is stopped.
Outcome<void> run_installation(const Directory& folder, const UpOptions& options,
                               const Session& session, std::optional<Background>& background) {
  DAYMARK_TRY(const tlog::FolderLock lock, tlog::FolderLock::take(folder.root()));
  crypto::SystemRandom random;
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(const Settings settings, open_settings(folder, options, clock->now(), random));
  if (options.enforce && settings.joined) {
    return refuse(
        errc::usage_wrong, {},
        localised(options.language,
                  {"--enforce cannot be used on a machine that joined a fleet, because the fleet's "
                   "authority issues its licences.",
                   "已加入机群的机器不能使用 --enforce，因为其许可由机群的管理机构签发。",
                   "已加入機群的機器不能使用 --enforce，因為其許可由機群的管理機構簽發。"}));
  }
  if (options.enforce) DAYMARK_CHECK(installation::enforce(folder, settings.chips.size()));
  DAYMARK_CHECK(installation::upgrade_rules(folder));
  DAYMARK_CHECK(write_text(folder.process(), fmt::format("{}\n", ::getpid())));
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  const auto let_pass = [](Millis span) {
    std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
  };
  supervisor::Supervisor parts(supervisor::start_process, [](const std::string& line) {
    write_log(LogLevel::warning, "up", line);
  });
  std::error_code failed;
  const fs::path program = fs::read_symlink("/proc/self/exe", failed);
  if (failed) return refuse(errc::file_not_read, "/proc/self/exe", failed.message());
  const installation::PartOptions how{program.string(),
                                      session.clock_file(),
                                      {},
                                      installation::is_enforcing(folder),
                                      host_arguments(options)};
  const Outcome<installation::Context> context = installation::start(
      folder, settings, how, {&parts, clock.get(), &random, [&](Millis span) {
                                return stop.sleep(std::chrono::milliseconds(span.value));
                              }});
  if (context) {
    const UpReport report{folder,          settings,
                          *context,        wait_for_limits(folder, *context, stop),
                          clock->now(),    is_unfair(*context),
                          options.language};
    session.print(report_json(report), report_text(report));
    if (!options.no_browser) show_console(report);
    if (background) DAYMARK_CHECK(background->ready(folder.log("up")));
    const std::jthread watching = watch_register_outage(folder.root(), *clock);
    look_after(parts, stop, [&] {
      installation::rotate_logs(folder);
      return delete_handed_over(folder, *context, clock->now());
    });
  }
  parts.end(end_patience, let_pass);
  return context ? Outcome<void>{} : std::unexpected(context.error());
}

Outcome<Exit> up(const UpOptions& options, const Session& session) {
  if (!options.period.empty() && !parse_duration(options.period)) {
    return refuse(errc::usage_wrong, "--every",
                  std::string(sentence(errc::duration_malformed, session.language())));
  }
  std::optional<Background> background;
  if (options.detach) {
    DAYMARK_TRY(background, Background::begin());
  }
  std::optional<ScratchFolder> ephemeral;
  if (options.ephemeral) {
    DAYMARK_TRY(ScratchFolder made, ScratchFolder::make());
    ephemeral.emplace(std::move(made));
  }
  const Directory folder(ephemeral ? ephemeral->path() : home_folder(options.folder));
  DAYMARK_CHECK(run_installation(folder, options, session, background));
  return Exit::success;
}

/// Asks the installation of a folder to end, and waits until it has.
Outcome<Exit> down(const std::string& asked, const Session& session) {
  const Language language = session.language();
  const Directory folder(home_folder(asked));
  std::error_code none;
  if (!fs::exists(folder.law(), none)) {
    return refuse(errc::installation_none, folder.root(),
                  localised(language, {"give the installation directory with --dir",
                                       "请用 --dir 指定安装目录", "請用 --dir 指定安裝目錄"}));
  }
  if (tlog::FolderLock::take(folder.root())) {
    session.print({{"folder", folder.root()}, {"running", false}},
                  localised(language,
                            {"Daymark is not running in {}.", "{} 中的 Daymark 未在运行。",
                             "{} 中的 Daymark 未在執行。"},
                            folder.root()));
    return Exit::success;
  }
  DAYMARK_TRY(const std::string text, read_text(folder.process(), 32));
  int process = 0;  // refused below
  std::from_chars(text.data(), text.data() + text.size(), process);
  if (process <= 1 || ::kill(process, SIGTERM) != 0) {
    return refuse(errc::file_not_read, folder.process(), net::os_error_text());
  }
  constexpr int longest_wait = 400;
  for (int i = 0; i < longest_wait; ++i) {
    std::this_thread::sleep_for(look_every);
    if (!tlog::FolderLock::take(folder.root())) continue;
    session.print({{"folder", folder.root()}, {"running", false}},
                  localised(language,
                            {"Stopped Daymark in {}.", "已停止 {} 中的 Daymark。",
                             "已停止 {} 中的 Daymark。"},
                            folder.root()));
    return Exit::success;
  }
  return refuse(errc::installation_slow, folder.root());
}

}  // namespace

void add_up(CLI::App& app, Session& session) {
  auto options = std::make_shared<UpOptions>();
  CLI::App* command =
      app.add_subcommand("up", "Start Daymark on this machine and monitor its GPUs");
  CLI::Option* folder = command->add_option("--dir", options->folder, home_help);
  command->add_option("--listen", options->listen,
                      "HOST:PORT to listen on; the next four ports are also used (first start "
                      "only; default: 127.0.0.1, port 7100 or the next free range)");
  command->add_option("--chips", options->chips,
                      "GPUs to use: detect, simulated:N or replay:FILE (first start only; default: "
                      "detect, which simulates eight GPUs if it finds none)");
  command->add_option(
      "--location,--place", options->place,
      "LAT,LON of this machine's beacon, in degrees (first start only; default: 0,0)");
  command->add_option(
      "--parties", options->parties,
      "Directory with the parties' public keys: owner.pub, maker.pub, regulator.pub and "
      "authority.pub (first start only; default: generate all keys on this machine)");
  CLI::Option* join = command->add_option(
      "--join", options->join,
      "Join an existing fleet with this token from `daymark up token`, or a file that contains it");
  command->add_option("--as", options->duty, "Role to join as: host, witness or beacon")
      ->needs(join)
      ->capture_default_str();
  command->add_flag("--enforce", options->enforce,
                    "Issue licences and enforce the limits in terms.json after the notice period");
  command->add_option("--metrics,--figures", options->figures,
                      "HOST:PORT on which to serve GPU metrics for Prometheus (default: off)");
  command->add_option(
      "--from-exporter", options->exporter,
      "Read GPU telemetry from a DCGM exporter at http://HOST:PORT/metrics instead of the driver");
  command->add_option("--every", options->period, "Interval between GPU samples (default: 1s)");
  command
      ->add_flag("--ephemeral", options->ephemeral,
                 "Use a temporary directory and delete it on exit")
      ->excludes(folder);
  command->add_flag("--detach", options->detach, "Run in the background until `daymark down`");
  command->add_flag("--no-browser", options->no_browser, "Do not open the web console");
  command->footer("Example: daymark up");
  add_handover(*command, session);
  add_up_token(*command, session);
  command->callback([options, command, &session] {
    if (!command->get_subcommands().empty()) return;
    options->language = session.language();
    session.run([&] { return localised_outcome(options->language, up(*options, session)); });
  });

  auto ended = std::make_shared<std::string>();
  CLI::App* end = app.add_subcommand("down", "Stop the services that `daymark up` started");
  end->add_option("--dir", *ended, home_help);
  end->footer("Example: daymark down");
  session.on_run(*end, [ended, &session] {
    return localised_outcome(session.language(), down(*ended, session));
  });
}

}  // namespace daymark::cli
