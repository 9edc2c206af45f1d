// The authority as one object. It owns the services ("desks") that handle requests, and the locks
// that order them. server.h runs it over HTTP, service.h opens its store, and chores.cc has its
// background tasks. The subdirectories are:
//
//   protocol/  messages and formats of both ends (library authority_protocol)
//   client/    what hosts, signers and commands call (library authority_client)
//   access/    credentials, key logins and rate limits
//   routes/    the table of HTTP routes, their handlers and the JSON views
//   sync/      POST /sync: statements from hosts, and updates for them
//   orders/    orders, appeals, findings, proposals and their publication in the log
//   licences/  renewal requests, licence batches and geofences
//   gpus/      enrolment, names, attestations and retirement of GPUs
//   forecast/  what an order would change, according to the reference model
//   metering/  usage history and daily summaries
//   health/    metrics, problems and expiry dates
//   storage/   the Records interface, SQLite, backups and moves between stores
//   postgres/  the PostgreSQL store, its replicas and the leader's lease
//   restore/   recovery from a backup and the mirrors (library authority_restore)
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "daymark/authority/access/door.h"
#include "daymark/authority/gpus/admissions.h"
#include "daymark/authority/gpus/chip_desk.h"
#include "daymark/authority/health/metrics.h"
#include "daymark/authority/health/peer_watch.h"
#include "daymark/authority/health/problems.h"
#include "daymark/authority/licences/batch_desk.h"
#include "daymark/authority/licences/issue_desk.h"
#include "daymark/authority/licences/leaf_desk.h"
#include "daymark/authority/licences/licence_limits.h"
#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/orders/appeal_desk.h"
#include "daymark/authority/orders/finding_desk.h"
#include "daymark/authority/orders/order_desk.h"
#include "daymark/authority/replication.h"
#include "daymark/base/mutex.h"
#include "daymark/net/http/http.h"

namespace daymark::authority {

/// What an authority is built from; everything outlives it.
struct AuthorityParts {
  Records* records = nullptr;
  LeafArchive* archive = nullptr;
  Publisher* publisher = nullptr;
  RenewalDesk* renewals = nullptr;
  Clock* clock = nullptr;
  Random* random = nullptr;
  std::vector<Byte> charter;
  GrantSource* grants = nullptr;       ///< none: only the public routes are open
  const PeerWatch* peers = nullptr;    ///< none: no peer counts as reachable
  RateLimit rate = {};                 ///< of each credential
  Replication* replication = nullptr;  ///< none: it is alone with its store
  /// Whether the records, the archive, the clock and the randomness are thread-safe.
  bool is_concurrent = false;
};

/// How long a token lets somebody join.
inline constexpr Millis joining_time = days(1);

struct Route;
struct RouteCall;

namespace sync {
class StatementWriter;
}

namespace forecast {
class BatchSummaries;
}

/// Threads that a server should give to an Authority, and how many of them may wait for its lock:
/// the rest stay free for the log's files, which mirrors fetch while a publication holds the lock.
inline constexpr unsigned server_threads = 16;
inline constexpr int waiting_max = 12;
/// How many of those may wait for the leader: the rest take renewals while it is away.
inline constexpr int forwarding_max = 8;

/// Answers docs/reference/http-api.md, to those whom its door lets in. Safe from several threads.
///
/// Requests that extend the log take turns. In a concurrent authority, reads, the GPUs' statements
/// and drafts run beside them and beside one another. Otherwise all requests take turns, except
/// while a publication waits for witnesses.
class Authority {
 public:
  explicit Authority(AuthorityParts parts);
  Authority(const Authority&) = delete;
  Authority& operator=(const Authority&) = delete;
  Authority(Authority&&) = delete;
  Authority& operator=(Authority&&) = delete;
  ~Authority();

  [[nodiscard]] bool is_concurrent() const { return parts_.is_concurrent; }

  /// Sets the one function that is called when there may be news for hosts. It must not block.
  void on_change(std::function<void()> listener);
  /// Calls that function. A replica does so when another one has changed the store.
  void announce_change();

  /// Takes over the charters that the records hold. Errors: those of OrderDesk::load;
  /// errc::authority_charter_other where the store was begun under another first charter.
  [[nodiscard]] Outcome<void> start();

  /// One attempt at everything that is accepted and not public: after a crash, or when witnesses
  /// are back. Mirrors fetch the log meanwhile, so it must be served already.
  [[nodiscard]] Outcome<PendingReport> publish_pending();

  /// OrderDesk::adopt, for a Follower.
  [[nodiscard]] Outcome<void> adopt(const governor::OrderParts& logged);

  /// IssueDesk::look, for an authority that licenses by schedule.
  [[nodiscard]] Outcome<bool> issue(std::string_view terms, Millis every);

  [[nodiscard]] net::HttpResponse handle(const net::HttpRequest& request);

  /// Publisher::hear_head.
  [[nodiscard]] Outcome<void> hear_head(const std::string& head);

  /// URLs of the witnesses and mirrors of the charter in force: whom a watch should ask.
  [[nodiscard]] std::vector<std::string> peer_urls();

  /// PeerWatch::refusal_of.
  [[nodiscard]] std::optional<Failure> refusal_of(const std::string& peer_url) const;
  /// Publisher::ask_again with the published checkpoint. It does not hold the lock while it waits.
  void ask_peer_again(const std::string& url);

  /// Whether it extends the log: it is alone, or the leader among replicas.
  [[nodiscard]] bool leads() const;

  /// None where it is alone.
  [[nodiscard]] std::optional<Leadership> leadership() const;

  /// Takes over what other replicas changed; every route does so first. Errors: errc::store_*.
  [[nodiscard]] Outcome<void> catch_up();

  /// Holds up the requests that take turns.
  [[nodiscard]] std::unique_lock<std::mutex> lock() { return std::unique_lock(mutex_.native()); }

  // The parts, for the routes. Route::exclusion says which routes hold the lock.
  [[nodiscard]] OrderDesk& orders() { return orders_; }

  [[nodiscard]] BatchDesk& batches() { return batches_; }

  [[nodiscard]] IssueDesk& issues() { return issues_; }

  [[nodiscard]] LeafDesk& leaves() { return leaves_; }

  [[nodiscard]] LicenceLimits& limits() { return limits_; }

  [[nodiscard]] forecast::BatchSummaries& batch_summaries() { return *batch_summaries_; }

  [[nodiscard]] AppealDesk& appeals() { return appeals_; }

  [[nodiscard]] FindingDesk& findings() { return findings_; }

  [[nodiscard]] ChipDesk& chips() { return chips_; }

  [[nodiscard]] Admissions& admissions() { return admissions_; }

  [[nodiscard]] ProblemBoard& problem_board() { return problem_board_; }

  [[nodiscard]] RenewalDesk& renewals() { return *parts_.renewals; }

  [[nodiscard]] Records& records() { return *parts_.records; }

  [[nodiscard]] LeafArchive& archive() { return *parts_.archive; }

  [[nodiscard]] sync::StatementWriter& statements() { return *statements_; }

  [[nodiscard]] Door& door() { return door_; }

  [[nodiscard]] Publisher& publisher() { return *parts_.publisher; }

  /// Entries of the log; on a replica that does not lead, those that readers can fetch.
  [[nodiscard]] std::uint64_t log_size() const;

  /// Whether the log can take the next entry, here or at the leader.
  [[nodiscard]] Outcome<void> check_log();

  /// Does not wait for a request that holds the lock, but then describes the log and the open draft
  /// as they were before that request.
  [[nodiscard]] ProblemNotes problem_notes();

  [[nodiscard]] Clock& clock() { return *parts_.clock; }

  /// For routes that ask for a credential: nobody reaches them where there are no grants.
  [[nodiscard]] GrantSource& grants() const { return *parts_.grants; }

  /// GrantSource::exchange. Errors: its own, errc::authority_role_denied where there are no grants.
  [[nodiscard]] Outcome<void> exchange_grant(const std::string& id, const Grant& next);

  /// How many of these peers answered lately.
  [[nodiscard]] PeerCount count_peers(std::span<const std::string> urls) const;

  [[nodiscard]] const AnswerTally& tally() const { return tally_; }

  /// For a response that `handle` did not give.
  void count_response(unsigned status) { tally_.count(status); }

 private:
  class PublicAnswers;

  [[nodiscard]] net::HttpResponse answer(const net::HttpRequest& request);
  [[nodiscard]] Outcome<Caller> identify(const net::HttpRequest& request, const Route& route);
  [[nodiscard]] Outcome<Caller> identify_future_party(std::string_view login,
                                                      std::string_view path);
  [[nodiscard]] net::HttpResponse call(const Route& route, RouteCall call);
  [[nodiscard]] net::HttpResponse call_in_turn(const Route& route, const RouteCall& call);
  [[nodiscard]] net::HttpResponse call_publicly(const Route& route, const RouteCall& call);
  [[nodiscard]] Outcome<void> pin_charter();
  [[nodiscard]] std::optional<net::HttpResponse> forward(const net::HttpRequest& request);
  [[nodiscard]] Outcome<net::HttpResponse> run(const Route& route, const RouteCall& call);
  [[nodiscard]] Outcome<net::HttpResponse> run_log_write(const Route& route, const RouteCall& call)
      DAYMARK_EXCLUDES(log_mutex_, mutex_);
  [[nodiscard]] Outcome<std::vector<Byte>> log_file(const std::string& path) const;
  [[nodiscard]] Outcome<void> load_changes() DAYMARK_EXCLUDES(load_mutex_);
  [[nodiscard]] std::unique_lock<std::mutex> lock_unless_concurrent() DAYMARK_EXCLUDES(mutex_);
  void after_write() DAYMARK_REQUIRES(mutex_);
  void note_leader_state() DAYMARK_REQUIRES(mutex_);

  Mutex draft_mutex_;  ///< held, before the other locks, while a batch is drafted
  /// Held by whatever may extend the log.
  Mutex log_mutex_ DAYMARK_ACQUIRED_AFTER(draft_mutex_);
  /// Guards the publisher and the desks that are not thread-safe. They cannot be annotated, because
  /// Route::exclusion and is_concurrent() decide at run time whether a request needs the lock.
  Mutex mutex_ DAYMARK_ACQUIRED_AFTER(log_mutex_);
  std::unique_ptr<PublicAnswers> public_answers_;
  std::atomic<int> strangers_{0};
  std::atomic<int> writing_{0};
  std::atomic<int> waiting_{0};
  std::atomic<int> forwarding_{0};
  AuthorityParts parts_;
  Mutex load_mutex_ DAYMARK_ACQUIRED_AFTER(mutex_);
  std::atomic<std::int64_t> loaded_changes_{
      -1};  ///< StoreProgress::changes, as far as it is loaded
  std::atomic<std::uint64_t> log_size_{0};
  Mutex listener_mutex_ DAYMARK_ACQUIRED_AFTER(mutex_);
  std::function<void()> listener_ DAYMARK_GUARDED_BY(listener_mutex_);
  Door door_;
  AnswerTally tally_;
  OrderDesk orders_;
  BatchDesk batches_;
  IssueDesk issues_;
  LeafDesk leaves_;
  LicenceLimits limits_;
  std::unique_ptr<forecast::BatchSummaries> batch_summaries_;
  AppealDesk appeals_;
  FindingDesk findings_;
  ChipDesk chips_;
  Admissions admissions_;
  ProblemBoard problem_board_;
  std::unique_ptr<sync::StatementWriter> statements_;  ///< last: its thread uses the rest
};

}  // namespace daymark::authority
