// daymark log monitor: follows a log and raises alerts.
#include "common/arguments.h"
#include "common/stop_flag.h"
#include "log/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/governor/documents.h"
#include "daymark/monitor/log_group.h"
#include "daymark/net/signals.h"

namespace daymark::cli {

namespace {

struct MonitorCommand {
  std::string charter;
  std::string policy;
  std::string folder;
  std::vector<std::string> log_urls;
  std::vector<std::string> chips;
  std::string key;
  std::vector<std::string> heads;
  std::vector<std::string> attestations;
  std::vector<std::string> leaves;
  std::string every = "30s";
  bool once = false;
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
    DAYMARK_TRY(const ChipId chip, chip_argument(text));
    out.following.chips.push_back(chip);
  }
  if (command.key.empty()) return out;
  DAYMARK_TRY(out.following.key, crypto::read_opening_key(command.key));
  return out;
}

/// The main log, as the first charter or the policy names it.
Outcome<monitor::LogName> main_log(const monitor::MonitorOptions& options,
                                   const MonitorCommand& command) {
  std::string text = options.policy;
  if (!options.charter.empty()) {
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(options.charter), command.charter));
    text = charter.log_policy;
  }
  DAYMARK_TRY(const tlog::Policy policy, about(tlog::Policy::parse(text), "policy"));
  monitor::LogName out;
  if (policy.logs().empty()) return out;
  const tlog::VerifierKey& key = policy.logs().front();
  out.origin = key.name;
  out.vkey = tlog::format_vkey(key.name, key.type, key.key);
  out.url = command.log_urls.empty() ? std::string(policy.log_url(0)) : command.log_urls.front();
  return out;
}

/// Of a log beside the main one: its memory has a folder of its own in that of the first.
std::string folder_of(const MonitorCommand& command, const monitor::LogName& log) {
  const Digest name = crypto::sha256(bytes_of(log.origin));
  return command.folder + "/log-" + to_hex(ByteView(name).first(4));
}

/// The command at work: monitors with the places that they ask.
class Watch {
 public:
  Watch(const MonitorCommand& command, const Session& session)
      : command_(command), session_(session), clock_(session.clock()) {}

  Outcome<void> open() {
    DAYMARK_TRY(monitor::MonitorOptions options, options_of(command_));
    DAYMARK_TRY(const monitor::LogName log, main_log(options, command_));
    main_ = options.origin = log.origin;
    DAYMARK_TRY(monitor::FollowedLog first, open_log(command_.folder, log, std::move(options)));
    logs_.emplace(std::move(first));
    return {};
  }

  /// One round over everything. Errors: where a file can't be read or a log not be reached.
  Outcome<void> round() {
    DAYMARK_CHECK(add_logs());
    for (const std::string& file : command_.heads) {
      DAYMARK_TRY(const std::string note, read_text(file, tlog::note_size_max));
      DAYMARK_CHECK(logs_->hear(note, file));
    }
    Outcome<void> looked = look();
    // An amendment may have named another log.
    DAYMARK_TRY(const bool more, add_logs());
    if (more) looked = look();
    DAYMARK_CHECK(check_documents());
    for (const Failure& failure : logs_->unheard())
      session_.log(describe(failure, session_.language()));
    return looked;
  }

  std::vector<monitor::Alarm> take_alarms() { return logs_->take_alarms(); }

  [[nodiscard]] std::string line(const monitor::Alarm& alarm) const {
    return monitor::to_json(alarm, clock_->now(), session_.language());
  }

  [[nodiscard]] std::string words(const monitor::Alarm& alarm) const {
    return monitor::to_text(alarm, clock_->now(), session_.language());
  }

  /// Of the main log.
  [[nodiscard]] tlog::TreeHead head() const { return logs_->first().head(); }

 private:
  Outcome<monitor::FollowedLog> open_log(const std::string& folder, const monitor::LogName& log,
                                         monitor::MonitorOptions options) {
    DAYMARK_TRY(monitor::Memory memory, monitor::Memory::open(folder, log.vkey));
    monitor::FollowedLog out{log.origin, {}, {}};
    DAYMARK_TRY(out.monitor,
                monitor::Monitor::open(std::move(memory), std::move(options), *clock_));
    if (!log.url.empty()) out.source = std::make_unique<monitor::HttpLogSource>(log.url);
    return out;
  }

  /// The logs that the newest charter names beside the main one, as far as it is known where they
  /// are. True where there is a new one.
  Outcome<bool> add_logs() {
    bool out = false;
    std::size_t given = 0;
    for (monitor::LogName& log : logs_->first().logs()) {
      if (log.origin == main_) continue;
      if (++given < command_.log_urls.size()) log.url = command_.log_urls[given];
      if (log.url.empty() || logs_->follows(log.origin)) continue;
      monitor::MonitorOptions options;
      options.origin = log.origin;
      options.beside = &logs_->first();
      DAYMARK_TRY(monitor::FollowedLog opened,
                  open_log(folder_of(command_, log), log, std::move(options)));
      logs_->add(std::move(opened));
      out = true;
    }
    return out;
  }

  Outcome<void> look() {
    std::vector<std::unique_ptr<monitor::HttpLogSource>> mirrors;
    std::vector<monitor::LogSource*> asked;
    for (const std::string& url : logs_->first().mirror_urls()) {
      mirrors.push_back(std::make_unique<monitor::HttpLogSource>(url));
      asked.push_back(mirrors.back().get());
    }
    return logs_->look(asked);
  }

  Outcome<void> check_documents() {
    for (const std::string& file : command_.attestations) {
      DAYMARK_TRY(const auto bytes, read_file(file, governor::document_size_max));
      DAYMARK_CHECK(logs_->check_attestation(bytes, file));
    }
    for (const std::string& file : command_.leaves) {
      DAYMARK_TRY(const auto bytes, read_file(file, order::leaf_file_size_max));
      DAYMARK_CHECK(logs_->check_leaf(bytes, file));
    }
    return {};
  }

  const MonitorCommand& command_;
  const Session& session_;
  std::unique_ptr<Clock> clock_;
  std::string main_;  ///< origin of the main log
  std::optional<monitor::LogGroup> logs_;
};

/// Checks once. Alerts are reported even if some sources could not be reached.
Outcome<Exit> watch_once(Watch& watch, const Session& session) {
  const Outcome<void> done = watch.round();
  const std::vector<monitor::Alarm> alarms = watch.take_alarms();
  if (!done && alarms.empty()) return std::unexpected(done.error());
  if (!done) session.log(describe(done.error(), session.language()));
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  std::string text;
  for (const monitor::Alarm& alarm : alarms) {
    list.push_back(nlohmann::ordered_json::parse(watch.line(alarm)));
    text += watch.words(alarm);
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
Outcome<Exit> watch_on(Watch& watch, Millis every, const Session& session) {
  StopFlag stop;
  const net::StopSignals signals([&] { stop.set(); });
  bool alarmed = false;
  do {
    const Outcome<void> done = watch.round();
    if (!done) session.log(describe(done.error(), session.language()));
    for (const monitor::Alarm& alarm : watch.take_alarms()) {
      fmt::print("{}", session.json() ? watch.line(alarm) + "\n" : watch.words(alarm));
      alarmed = true;
    }
    std::fflush(stdout);
  } while (!stop.sleep(std::chrono::milliseconds(every.value)));
  return exit_of(!alarmed);
}

Outcome<Exit> run_monitor(const MonitorCommand& command, const Session& session) {
  DAYMARK_TRY(const Millis every, duration_argument("--every", command.every));
  Watch watch(command, session);
  DAYMARK_CHECK(watch.open());
  return command.once ? watch_once(watch, session) : watch_on(watch, every, session);
}

}  // namespace

void add_log_monitor(CLI::App& family, Session& session) {
  auto options = std::make_shared<MonitorCommand>();
  CLI::App* command = family.add_subcommand("monitor", "Follow a log and raise alerts");
  CLI::Option* charter =
      command->add_option("--charter", options->charter, "File of the fleet's first charter");
  CLI::Option* policy = command->add_option(
      "--policy", options->policy,
      "tlog-policy file, instead of --charter. Only the log's heads and entries are then verified");
  charter->excludes(policy);
  command->add_option("--dir", options->folder, "Directory for the monitor's state")->required();
  command
      ->add_option(
          "--log-url", options->log_urls,
          "URL of the log. If the charter lists several logs, repeat this option in the same order")
      ->expected(1)
      ->take_all();
  command->add_option("--chip", options->chips, "Chip ID of a GPU to follow (repeatable)");
  command->add_option("--key", options->key,
                      "Your key file, used to decrypt orders that are sealed to you");
  command->add_option("--also-head", options->heads,
                      "File with a signed log head from another source, to compare with the log");
  command->add_option("--attestation", options->attestations,
                      "Attestation file from a GPU, to compare with the log");
  command->add_option(
      "--leaf", options->leaves,
      "Latest leaf file (licence or denial) that a GPU received, to compare with the log");
  command->add_flag("--once", options->once,
                    "Check once, and exit with status 1 if there is an alert");
  command->add_option("--every", options->every, "Interval between checks")->capture_default_str();
  command->footer(
      "Example: daymark log monitor --charter fleet.charter --dir watch --key owner.key "
      "--log-url http://127.0.0.1:7100 --chip 5c1f… --once --json");
  command->callback([options, &session, charter, policy] {
    if (charter->count() + policy->count() == 0) throw CLI::RequiredError("--charter or --policy");
    session.run([&] { return run_monitor(*options, session); });
  });
}

}  // namespace daymark::cli
