// daymark fleet watch: notifies a party of the events in its fleet.
#include <thread>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/signers.h"
#include "common/stop_flag.h"
#include "service/monitor_context.h"
#include <fmt/format.h>

#include "daymark/authority/client/proposals.h"
#include "daymark/base/errors.h"
#include "daymark/base/exposition.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/log.h"
#include "daymark/base/mutex.h"
#include "daymark/crypto/key_file.h"
#include "daymark/crypto/random.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/endpoint.h"
#include "daymark/net/http/http_server.h"
#include "daymark/net/signals.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"
#include "daymark/watch/destinations.h"
#include "daymark/watch/watcher.h"

namespace daymark::cli {

namespace {

struct WatchCommand {
  std::string directory;
  std::string key;
  std::string opening_key;
  std::vector<std::string> log_urls;
  AuthorityAccess webhook;
  std::string command;
  std::string metrics;
  std::string every = "1m";
  bool once = false;
};

/// Serves the page that the watcher wrote last.
class WatchMetrics {
 public:
  WatchMetrics() = default;
  WatchMetrics(const WatchMetrics&) = delete;
  WatchMetrics& operator=(const WatchMetrics&) = delete;
  WatchMetrics(WatchMetrics&&) = delete;
  WatchMetrics& operator=(WatchMetrics&&) = delete;

  ~WatchMetrics() {
    if (server_) server_->stop();
  }

  Outcome<void> listen(const std::string& address) {
    DAYMARK_CHECK(about(net::parse_endpoint(address), address));
    DAYMARK_TRY(const net::Url url, about(net::parse_url("http://" + address), address));
    const net::HttpServerOptions options{
        .address = url.host, .port = url.port, .allow_public = !net::is_loopback(url)};
    DAYMARK_TRY(server_, net::HttpServer::listen(options, [this](const net::HttpRequest& request) {
                  if (request.path != "/metrics") return net::text_response(404, "Not found.");
                  const MutexLock lock(mutex_);
                  return net::HttpResponse{200, std::string(openmetrics_type), page_, {}};
                }));
    thread_ = std::jthread([this] { server_->run(); });
    return {};
  }

  void set(std::string page) {
    const MutexLock lock(mutex_);
    page_ = std::move(page);
  }

 private:
  Mutex mutex_;
  std::string page_ DAYMARK_GUARDED_BY(mutex_);
  std::optional<net::HttpServer> server_;
  std::jthread thread_;
};

class WatchRun {
 public:
  WatchRun(const WatchCommand& options, const Session& session)
      : options_(options),
        session_(session),
        home_(home_folder(options.directory)),
        clock_(session.clock()) {}

  Outcome<Exit> run() {
    // This must come before any thread starts, or that thread could receive the signals.
    StopFlag stop;
    std::optional<net::StopSignals> signals;
    if (!options_.once) signals.emplace([&] { stop.set(); });
    DAYMARK_TRY(const Millis every, duration_argument("--every", options_.every));
    DAYMARK_TRY(watch::WatchOptions how, watch_options());
    DAYMARK_TRY(watcher_, watch::Watcher::open(std::move(how), *clock_, random_));
    if (options_.once) return check_once();
    WatchMetrics metrics;
    metrics.set(watcher_->metrics());
    if (!options_.metrics.empty()) DAYMARK_CHECK(metrics.listen(options_.metrics));
    const net::ClockFollower follower(session_.clock_file(), "monitor", stop.pacer());
    std::vector<std::string> logged;
    do {
      const watch::RoundResult result = watcher_->round();
      metrics.set(watcher_->metrics());
      const std::vector<std::string> lines = failure_lines(result);
      for (const std::string& line : lines)
        if (std::ranges::count(logged, line) == 0) write_log(LogLevel::warning, "watch", line);
      logged = lines;
    } while (!stop.sleep(std::chrono::milliseconds(every.value)));
    return Exit::success;
  }

 private:
  [[nodiscard]] std::vector<std::string> failure_lines(const watch::RoundResult& result) const {
    std::vector<std::string> out;
    for (const Outcome<void>* one : {&result.log, &result.authority, &result.storage})
      if (!*one) out.push_back(describe(one->error(), session_.language()));
    for (const Failure& failure : result.deliveries)
      out.push_back(describe(failure, session_.language()));
    return out;
  }

  Outcome<Exit> check_once() {
    const watch::RoundResult result = watcher_->round();
    const std::vector<std::string> failures = failure_lines(result);
    for (const std::string& line : failures)
      session_.log(line);
    const std::vector<nlohmann::json> events = watcher_->outbox().current();
    const std::uint64_t size = watcher_->verified_entries().value;
    std::string text;
    for (const nlohmann::json& event : events)
      text += watch::notification_text(event);
    text += result.log ? fmt::format("Verified {} log entries.", size)
                       : "The log could not be verified.";
    text += fmt::format(" Current events: {}.{}\n", events.size(),
                        failures.empty() ? "" : " The check is incomplete.");
    session_.print({{"size", size}, {"complete", failures.empty()}, {"events", events}}, text);
    return failures.empty() ? exit_of(events.empty()) : Exit::not_done;
  }

  /// The context is read each time, because the authority can move and a credential can be
  /// replaced.
  Outcome<authority::AuthorityClient> connect() {
    DAYMARK_TRY(const auto context, installation::read_context(home_));
    if (!context) return refuse(errc::file_not_read, home_.context());
    DAYMARK_TRY(net::HttpAccess access, http_access_of({{},
                                                        keys_.empty() ? context->credential : "",
                                                        installation::trust_of(*context)}));
    authority::AuthorityClient server(context->authority, std::move(access));
    DAYMARK_TRY(const std::vector<Byte> encoded, server.charter());
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), server.url()));
    if (keys_.empty()) return server;
    return client::log_in(server, charter, *keys_.front(), clock_->now());
  }

  Outcome<void> open_keys(const installation::Context& context, monitor::Following& following) {
    const std::string key = options_.key.empty() ? context.key : options_.key;
    if (key.empty() && context.credential.empty()) {
      return refuse(errc::usage_wrong, "--key",
                    "Specify a party's key, or run `daymark login` with it.");
    }
    if (!key.empty()) {
      DAYMARK_TRY(keys_.emplace_back(), signers_.open(key));
    }
    const std::string opening =
        options_.opening_key.empty() && !key.starts_with("pkcs11:") ? key : options_.opening_key;
    if (opening.empty()) return {};
    DAYMARK_TRY(following.key, crypto::read_opening_key(opening));
    return {};
  }

  Outcome<void> add_destinations(const installation::Context& context,
                                 watch::WatchOptions& out) const {
    if (const std::string& url = options_.webhook.url; !url.empty()) {
      DAYMARK_CHECK(about(net::parse_url(url), "--webhook"));
      DAYMARK_TRY(net::HttpAccess access, http_access_of(options_.webhook));
      out.destinations["webhook"] =
          watch::webhook_destination(url, std::move(access), context.fingerprint.substr(0, 16));
      if (url.ends_with("/api/v2/alerts")) out.repeated_destination = "webhook";
    }
    if (!options_.command.empty())
      out.destinations["command"] = watch::command_destination(options_.command, out.directory);
    if (options_.once) return {};
    out.destinations["output"] = [is_json = session_.json()](const nlohmann::json& one) {
      fmt::print("{}", is_json ? print_json(one) + "\n" : watch::notification_text(one));
      std::fflush(stdout);
      return Outcome<void>{};
    };
    return {};
  }

  Outcome<watch::WatchOptions> watch_options() {
    DAYMARK_TRY(const auto context, installation::read_context(home_));
    if (!context)
      return refuse(errc::usage_wrong, home_.root(), "Run `daymark login` or `daymark up` first.");
    watch::WatchOptions out;
    out.directory = home_.watch();
    DAYMARK_CHECK(open_keys(*context, out.main_log.following));
    DAYMARK_CHECK(add_destinations(*context, out));
    DAYMARK_TRY(out.main_log.charter, read_file(context->charter, order::charter_size_max));
    const Outcome<installation::Settings> settings = installation::read_settings(home_);
    out.is_operator = settings && !settings->joined;
    out.keys = keys_;
    out.connect = [this] { return connect(); };
    out.logs.charter_name = context->charter;
    out.logs.log_urls = options_.log_urls;
    use_saved_context(*context, out.connect, out.logs, out.main_log);
    return out;
  }

  const WatchCommand& options_;
  const Session& session_;
  installation::Directory home_;
  std::unique_ptr<Clock> clock_;
  crypto::SystemRandom random_;
  Signers signers_;
  std::vector<std::unique_ptr<crypto::Signer>> keys_;
  std::unique_ptr<watch::Watcher> watcher_;
};

}  // namespace

void define_fleet_watch(CLI::App& command, Session& session) {
  auto options = std::make_shared<WatchCommand>();
  CLI::Option* webhook =
      command
          .add_option("--webhook", options->webhook.url,
                      "URL to post each event to, in the format of Alertmanager's /api/v2/alerts")
          ->envname("DAYMARK_WEBHOOK");
  command
      .add_option("--webhook-tls-ca", options->webhook.trust.ca_file,
                  "File of CA certificates to trust for the webhook")
      ->needs(webhook);
  command
      .add_option("--command", options->command,
                  "Shell command to run for each event, with the text as its input and the first "
                  "line in $DAYMARK_EVENT_SUMMARY")
      ->envname("DAYMARK_WATCH_COMMAND");
  CLI::Option* metrics = command.add_option("--metrics", options->metrics,
                                            "HOST:PORT on which to serve metrics for Prometheus. "
                                            "Anyone who reaches the address can read them");
  add_key_option(command, options->key, "A party's key (default: that of `daymark login`)");
  command.add_option("--opening-key", options->opening_key,
                     "File with the party's decryption key, if --key is in an HSM");
  command
      .add_option("--log-url", options->log_urls,
                  "URL to read the log from (default: the authority, and the charter's mirrors if "
                  "it fails). Repeat it for a standby log")
      ->expected(1)
      ->take_all();
  add_with_default(command, "--every", options->every, "Interval between checks");
  command
      .add_flag("--once", options->once,
                "Check once and list the current events. The exit status is 1 if there are any, "
                "and 3 if the check is incomplete")
      ->excludes(metrics);
  add_installation_option(command, options->directory);
  command.footer("Example: daymark fleet watch --webhook http://127.0.0.1:9093/api/v2/alerts");
  session.on_run(command, [options, &session] { return WatchRun(*options, session).run(); });
}

}  // namespace daymark::cli
