// Runs the monitors of a fleet's logs over HTTP, and finds new logs as the charter is amended.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "daymark/monitor/log_group.h"

namespace daymark::monitor {

struct WatcherOptions {
  std::string directory;     ///< Stores the state of all monitors.
  std::string charter_name;  ///< Names the charter in errors.
  /// Overrides the URLs in the charter. The first is the main log's, and the rest follow in order.
  std::vector<std::string> log_urls;
  // These files are compared with the logs. They are read again in every round.
  std::vector<std::string> heads;
  std::vector<std::string> attestations;
  std::vector<std::string> leaves;
  std::string default_url = {};  ///< The main log's, if neither `log_urls` nor the charter has one.
  net::TlsTrust trust = {};      ///< For the main log.
  /// Mirrors to read while the charter that names them is not known yet.
  std::vector<std::string> mirror_urls = {};
};

/// Not thread-safe.
class LogWatcher {
 public:
  /// `main` configures the monitor of the main log, and `clock` must outlive the watcher.
  /// Errors: errc::usage_wrong if there is nothing to read; those of parse_charter,
  /// tlog::Policy::parse, Memory::open and Monitor::open.
  [[nodiscard]] static Outcome<LogWatcher> open(WatcherOptions options, MonitorOptions main,
                                                Clock& clock);

  /// Checks all logs, mirrors and files once. It fails if a file can't be read or a log can't be
  /// reached, but alerts may have been raised even then.
  [[nodiscard]] Outcome<void> round();

  [[nodiscard]] std::vector<Alarm> take_alarms() { return logs_.take_alarms(); }

  /// The sources that could not be reached in the last round.
  [[nodiscard]] std::vector<Failure> unreachable() const { return logs_.unheard(); }

  /// The verified head of the main log.
  [[nodiscard]] tlog::TreeHead head() const { return logs_.first().head(); }

  [[nodiscard]] const Monitor& main() const { return logs_.first(); }

 private:
  LogWatcher(WatcherOptions options, FollowedLog main, Clock& clock)
      : options_(std::move(options)),
        clock_(clock),
        main_origin_(main.origin),
        logs_(std::move(main)) {}

  [[nodiscard]] Outcome<bool> add_new_logs();
  [[nodiscard]] Outcome<void> check_logs();
  [[nodiscard]] Outcome<void> check_documents();

  WatcherOptions options_;
  Clock& clock_;
  std::string main_origin_;
  LogGroup logs_;
};

}  // namespace daymark::monitor
