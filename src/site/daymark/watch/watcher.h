// Watches a fleet for one party: verifies the log, asks the authority, and delivers the events.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/authority/health/expiries.h"
#include "daymark/base/random.h"
#include "daymark/crypto/signer.h"
#include "daymark/monitor/log_watcher.h"
#include "daymark/tlog/log_disk.h"
#include "daymark/watch/outbox.h"

namespace daymark::watch {

struct WatchOptions {
  std::string directory;
  /// Returns a client that is logged in. It is called in each round.
  std::function<Outcome<authority::AuthorityClient>()> connect;
  /// The party's key, if it logs in with one. The keys must outlive the watcher.
  std::span<const std::unique_ptr<crypto::Signer>> keys;
  bool is_operator = false;  ///< Whether to report that a backup is due.
  std::map<std::string, Deliver> destinations;
  /// This one gets the current conditions again in each round, because Alertmanager forgets them
  /// when it restarts.
  std::string repeated_destination;
  monitor::WatcherOptions logs;  ///< Its directory is set by the watcher.
  monitor::MonitorOptions main_log;
};

struct RoundResult {
  Outcome<void> log;  ///< Success means that the whole log was read and verified.
  Outcome<void> authority;
  Outcome<void> storage;
  std::vector<Failure> deliveries;  ///< One for each destination that failed.
};

/// Not thread-safe.
class Watcher {
 public:
  /// The clock and `random` must outlive the watcher. Errors: errc::usage_wrong if another one uses
  /// the directory, those of Outbox::open and LogWatcher::open.
  [[nodiscard]] static Outcome<std::unique_ptr<Watcher>> open(WatchOptions options, Clock& clock,
                                                              Random& random);

  Watcher(WatchOptions options, tlog::FolderLock lock, Outbox outbox, Clock& clock, Random& random)
      : options_(std::move(options)),
        lock_(std::move(lock)),
        outbox_(std::move(outbox)),
        clock_(clock),
        random_(random) {}

  [[nodiscard]] RoundResult round();

  [[nodiscard]] const Outbox& outbox() const { return outbox_; }

  [[nodiscard]] TreeSize verified_entries() const { return logs_->head().size; }

  /// A page in OpenMetrics.
  [[nodiscard]] std::string metrics() const;

 private:
  [[nodiscard]] Outcome<void> note_alarm(const monitor::Alarm& alarm);
  [[nodiscard]] Outcome<void> ask_authority(std::vector<Event>& denied);
  [[nodiscard]] Outcome<void> ask_as_party(const authority::AuthorityClient& server,
                                           const order::Charter& charter);
  void note_expiries();
  void note_contact(const RoundResult& result);
  void deliver(RoundResult& result);

  WatchOptions options_;
  tlog::FolderLock lock_;
  Outbox outbox_;
  Clock& clock_;
  Random& random_;
  std::optional<monitor::LogWatcher> logs_;
  std::optional<authority::AuthorityClient> server_;  ///< Set if it responded in this round.
  std::optional<authority::ProblemReport> report_;    ///< The latest.
  std::vector<authority::Expiry> expiries_;
  bool is_reading_history_ = false;  ///< True in the round that reads the log from its start.
  UnixMillis log_verified_at_;
  UnixMillis authority_reached_at_;
};

}  // namespace daymark::watch
