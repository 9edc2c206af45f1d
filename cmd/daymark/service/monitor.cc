// daymark service monitor: follows a log and raises alerts.
#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/stop_flag.h"
#include "service/monitor_context.h"
#include <fmt/format.h>

#include "daymark/authority/client/disclosures.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/crypto/key_file.h"
#include "daymark/monitor/log_watcher.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/signals.h"
#include "daymark/node/installation/trust.h"

namespace daymark::cli {

namespace {

struct MonitorCommand {
  monitor::WatcherOptions watcher;
  std::string charter;
  std::string policy;
  std::vector<std::string> chips;
  std::string key;
  std::string every = "30s";
  bool once = false;
  AuthorityAccess authority;  ///< It has no options of its own, and so uses the saved context.
};

constexpr std::size_t policy_size_max = 16'384;

Outcome<monitor::MonitorOptions> options_of(const MonitorCommand& command) {
  monitor::MonitorOptions out;
  if (!command.charter.empty()) {
    DAYMARK_TRY(out.charter, read_file(command.charter, order::charter_size_max));
  } else {
    DAYMARK_TRY(out.policy, read_text(command.policy, policy_size_max));
  }
  for (const std::string& text : command.chips) {
    DAYMARK_TRY(const ChipId chip, resolve_chip(text, command.authority));
    out.following.chips.push_back(chip);
  }
  if (command.key.empty()) return out;
  DAYMARK_TRY(out.following.key, crypto::read_opening_key(command.key));
  return out;
}

Outcome<void> run_round(monitor::LogWatcher& watch, const Session& session) {
  Outcome<void> done = watch.round();
  for (const Failure& failure : watch.unreachable())
    session.log(describe(failure, session.language()));
  return done;
}

/// Checks once. Alerts are reported even if some sources could not be reached.
Outcome<Exit> watch_once(monitor::LogWatcher& watch, Clock& clock, const Session& session) {
  const Outcome<void> done = run_round(watch, session);
  const std::vector<monitor::Alarm> alarms = watch.take_alarms();
  if (!done && alarms.empty()) return std::unexpected(done.error());
  if (!done) session.log(describe(done.error(), session.language()));
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  std::string text;
  for (const monitor::Alarm& alarm : alarms) {
    list.push_back(printed_json(monitor::to_json(alarm, clock.now(), session.language())));
    text += monitor::to_text(alarm, clock.now(), session.language());
  }
  const tlog::TreeHead head = watch.head();
  session.print({{"size", head.size.value},
                 {"root", to_hex(head.root)},
                 {"complete", done.has_value()},
                 {"alarms", list}},
                text + fmt::format("{} entries verified, {} alert{}", head.size.value,
                                   alarms.size(), alarms.size() == 1 ? "" : "s"));
  return exit_of(alarms.empty());
}

/// Checks until it is stopped, and prints each alert at once: as one line of JSON, or as text.
Outcome<Exit> watch_on(monitor::LogWatcher& watch, Clock& clock, Millis every,
                       const Session& session) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  const net::ClockFollower follower(session.clock_file(), "monitor", stop.pacer());
  bool alarmed = false;
  do {
    const Outcome<void> done = run_round(watch, session);
    if (!done) session.log(describe(done.error(), session.language()));
    for (const monitor::Alarm& alarm : watch.take_alarms()) {
      fmt::print("{}", session.json()
                           ? monitor::to_json(alarm, clock.now(), session.language()) + "\n"
                           : monitor::to_text(alarm, clock.now(), session.language()));
      alarmed = true;
    }
    std::fflush(stdout);
  } while (!stop.sleep(std::chrono::milliseconds(every.value)));
  return exit_of(!alarmed);
}

bool is_same_fleet(const std::string& saved_file, ByteView given) {
  const std::vector<Byte> saved =
      read_file(saved_file, order::charter_size_max).value_or(std::vector<Byte>());
  const Result<order::Charter> a = order::parse_charter(saved);
  const Result<order::Charter> b = order::parse_charter(given);
  return a && b && a->fleet == b->fleet;
}

Outcome<Exit> run_monitor(MonitorCommand command, const Session& session) {
  const auto home = home_context().value_or(std::nullopt);
  if (command.charter.empty() && command.policy.empty()) {
    if (!home) {
      return refuse(errc::usage_wrong, {},
                    "Specify --charter or --log-policy, or run `daymark login` first.");
    }
    command.charter = home->charter;
  }
  if (command.key.empty() && home && home->key.starts_with('/') && command.policy.empty())
    command.key = home->key;
  DAYMARK_TRY(const Millis every, duration_argument("--every", command.every));
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(monitor::MonitorOptions main, options_of(command));
  monitor::WatcherOptions options = command.watcher;
  options.charter_name = command.charter;
  if (home && is_same_fleet(home->charter, main.charter))
    use_saved_context(*home, [&] { return client_of(command.authority); }, options, main);
  DAYMARK_TRY(monitor::LogWatcher watch,
              monitor::LogWatcher::open(std::move(options), std::move(main), *clock));
  return command.once ? watch_once(watch, *clock, session)
                      : watch_on(watch, *clock, every, session);
}

}  // namespace

void use_saved_context(const installation::Context& context,
                       const std::function<Outcome<authority::AuthorityClient>()>& connect,
                       monitor::WatcherOptions& watcher, monitor::MonitorOptions& main) {
  watcher.default_url = context.authority;
  const bool reads_authority =
      watcher.log_urls.empty() || trim_right(watcher.log_urls.front(), "/") == context.authority;
  if (reads_authority && !watcher.trust.is_pinned() && watcher.trust.ca_file.empty())
    watcher.trust = installation::trust_of(context);
  const std::string saved = installation::Directory(context.directory).disclosures();
  const std::vector<Byte> newest = client::newest_saved_charter(main.charter, saved);
  if (const auto charter = order::parse_charter(newest))
    monitor::add_mirror_urls(*charter, watcher.mirror_urls);
  main.following.disclose = [connect, saved](const order::Order& order) {
    if (auto known = client::find_disclosure(order, nullptr, saved)) return known;
    const Outcome<authority::AuthorityClient> server = connect();
    return client::find_disclosure(order, server ? &*server : nullptr, saved);
  };
}

void define_service_monitor(CLI::App& command, Session& session) {
  auto options = std::make_shared<MonitorCommand>();
  CLI::Option* charter = command.add_option("--charter", options->charter,
                                            "File of the fleet's first charter (default: that of "
                                            "the installation or of `daymark login`)");
  CLI::Option* policy = command.add_option(
      "--log-policy", options->policy,
      "tlog-policy file, instead of --charter. Only the log's heads and entries are then verified");
  charter->excludes(policy);
  add_required(command, "--data-dir", options->watcher.directory,
               "Directory for the monitor's state");
  command
      .add_option("--log-url", options->watcher.log_urls,
                  "URL of the log or of a mirror (default: the saved authority). If the charter "
                  "lists several logs, repeat this option in the same order")
      ->expected(1)
      ->take_all();
  add_trust_options(command, options->watcher.trust, true);
  options->authority.command = &command;
  command.add_option("--gpu", options->chips,
                     std::string("A GPU to follow (repeatable): its ") + chip_help);
  command.add_option("--key", options->key,
                     "Your key file, used to decrypt orders that are sealed to you");
  command.add_option("--also-head", options->watcher.heads,
                     "File with a signed log head from another source, to compare with the log");
  command.add_option("--attestation", options->watcher.attestations,
                     "Attestation file from a GPU, to compare with the log");
  command.add_option(
      "--leaf", options->watcher.leaves,
      "Latest leaf file (licence or denial) that a GPU received, to compare with the log");
  command.add_flag("--once", options->once,
                   "Check once, and exit with status 1 if there is an alert");
  add_with_default(command, "--every", options->every, "Interval between checks");
  command.footer(
      "Example: daymark service monitor --charter fleet.charter --data-dir watch --key owner.key "
      "--log-url http://127.0.0.1:7100 --gpu 5c1f… --once --json");
  session.on_run(command, [options, &session] { return run_monitor(*options, session); });
}

}  // namespace daymark::cli
