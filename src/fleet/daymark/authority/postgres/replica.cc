#include "daymark/authority/postgres/replica.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <thread>

#include <fmt/format.h>

#include "daymark/authority/authority.h"
#include "daymark/authority/postgres/forward.h"
#include "daymark/authority/postgres/grants.h"
#include "daymark/authority/postgres/lease.h"
#include "daymark/authority/postgres/leaves.h"
#include "daymark/authority/postgres/log_files.h"
#include "daymark/authority/postgres/records.h"
#include "daymark/authority/postgres/requests.h"
#include "daymark/authority/postgres/state.h"
#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/service.h"
#include "daymark/authority/trouble_internal.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/log.h"
#include "daymark/base/mutex.h"
#include "daymark/store/postgres_listener.h"

namespace daymark::authority::postgres {

namespace {

/// All outlive the Leader.
struct LeaderParts {
  Lease& lease;
  Session& records;  ///< the authority's
  Session& log;      ///< the log's own, so that reading it whole holds up no renewal
  Authority& authority;
  tlog::NoteSigner signer;
};

/// Opens the log when the replica gains the lease, and closes it when the replica loses it. Only
/// one thread may call `step`. The other functions are thread-safe.
class Leader {
 public:
  explicit Leader(LeaderParts parts) : parts_(std::move(parts)) {}

  /// Follows the lease. Errors: why the log did not open; the term is given up then.
  [[nodiscard]] Outcome<void> step();

  /// Whether the log is open under a lease that is kept.
  [[nodiscard]] bool leads() const;

  /// A published head of the log. A database that has lost it, by a restore or a standby that
  /// lagged, is refused with errc::log_behind when this replica comes to lead.
  void remember(TreeSize size, std::string_view checkpoint);

 private:
  [[nodiscard]] Outcome<void> open(const LeaseToken& token);
  void close();
  [[nodiscard]] bool holds(const LeaseToken& token) const;
  [[nodiscard]] std::optional<LeaseToken> opened() const;

  LeaderParts parts_;
  mutable Mutex mutex_;  ///< It is acquired after Authority::lock().
  std::optional<LeaseToken> opened_ DAYMARK_GUARDED_BY(mutex_);
  TreeSize newest_size_ DAYMARK_GUARDED_BY(mutex_);
  std::string newest_head_ DAYMARK_GUARDED_BY(mutex_);
};

Outcome<void> Leader::step() {
  if (const std::optional<LeaseToken> token = opened()) {
    if (holds(*token)) return {};
    close();
    parts_.lease.abandon(*token);
    write_log(LogLevel::warning, "authority", "this replica is no longer the leader");
  }
  const LeaseView lease = parts_.lease.view();
  if (!lease.token) return {};
  Outcome<void> done = open(*lease.token);
  if (done) {
    write_log(LogLevel::info, "authority",
              fmt::format("this replica is the leader for term {}", lease.term));
  } else {
    close();
    parts_.lease.abandon(*lease.token);
  }
  return done;
}

bool Leader::leads() const {
  const std::optional<LeaseToken> token = opened();
  return token && holds(*token) && parts_.lease.view().is_alive;
}

void Leader::remember(TreeSize size, std::string_view checkpoint) {
  const MutexLock lock(mutex_);
  if (size <= newest_size_) return;
  newest_size_ = size;
  newest_head_ = checkpoint;
}

Outcome<void> Leader::open(const LeaseToken& token) {
  Session& session = parts_.log;
  session.lead(token);
  DAYMARK_CHECK(remove_unfinished_leaves(session));
  const tlog::NoteSigner& signer = parts_.signer;
  DAYMARK_TRY(
      tlog::LogStore log,
      open_or_create_log(
          *records_in(session),
          [&] { return tlog::LogStore::open_on(log_files_in(session), signer, log_fold_bytes); },
          [&] {
            return tlog::LogStore::create_on(log_files_in(session), signer, log_fold_bytes);
          }));
  Authority& authority = parts_.authority;
  const auto routes_wait = authority.lock();
  parts_.records.lead(token);
  authority.publisher().replace_log(std::move(log));
  authority.issues().forget();
  DAYMARK_CHECK(authority.publisher().check_cosigned_head());
  const MutexLock lock(mutex_);
  if (!newest_head_.empty()) DAYMARK_CHECK(authority.publisher().hear_head(newest_head_));
  opened_ = token;
  return {};
}

void Leader::close() {
  const auto routes_wait = parts_.authority.lock();
  parts_.authority.publisher().replace_log(std::nullopt);
  parts_.records.lead(std::nullopt);
  parts_.log.lead(std::nullopt);
  const MutexLock lock(mutex_);
  opened_.reset();
}

bool Leader::holds(const LeaseToken& token) const {
  return parts_.lease.view().token == token && parts_.records.token() == token &&
         parts_.log.token() == token;
}

std::optional<LeaseToken> Leader::opened() const {
  const MutexLock lock(mutex_);
  return opened_;
}

constexpr Millis step_period{100};
/// A request waits long enough for a leader that was killed to be replaced.
constexpr Millis leader_patience = lease_time + seconds(3);

/// A replica's connections: none of these uses waits for another.
struct Sessions {
  std::unique_ptr<Session> records;  ///< a pool
  std::unique_ptr<Session> door;     ///< a pool for grants and the log's files
  std::unique_ptr<Session> log;
  std::unique_ptr<Session> lease;
};

Outcome<Sessions> open_sessions(const store::PostgresUrl& url) {
  Sessions out;
  DAYMARK_TRY(out.log, open_home(url));
  DAYMARK_TRY(out.records, Session::open(url, {.schema = {}, .connections = 6}));
  DAYMARK_TRY(out.door, Session::open(url, {.schema = {}, .connections = 2}));
  DAYMARK_TRY(out.lease, Session::open(url, {.schema = {}, .patience = lease_time}));
  return out;
}

/// A wrong key is reported at startup, and not only when the replica becomes the leader.
Outcome<void> check_log_key(tlog::LogDisk& files, const tlog::NoteSigner& signer,
                            const std::string& store) {
  if (!files.exists("head.signed")) return {};
  DAYMARK_TRY(const std::vector<Byte> text, files.read("head.signed"));
  DAYMARK_TRY(const tlog::Checkpoint head, about(tlog::parse_checkpoint(text_of(text)), store));
  const std::string vkey = tlog::format_vkey(signer, tlog::type_ed25519);
  DAYMARK_TRY(const tlog::VerifierKey key, about(tlog::parse_vkey(vkey), signer.name));
  return about(tlog::verify_log_signature(head, key), store);
}

Outcome<void> warn_of_lagging_standbys(store::Postgres& database) {
  DAYMARK_TRY(const std::int64_t lagging,
              database.number("SELECT count(*) FROM pg_stat_replication "
                              "WHERE current_setting('synchronous_standby_names') = ''"));
  if (lagging == 0) return {};
  write_log(LogLevel::warning, "authority",
            database.name() +
                ": there is no synchronous standby, so a failover may lose acknowledged writes");
  return {};
}

class Replica final : public Service, private Replication {
 public:
  Replica(const store::PostgresUrl& url, Sessions sessions, const ServiceParts& parts)
      : options_(parts.options),
        sessions_(std::move(sessions)),
        publisher_(parts.peers, *records_),
        lease_(sessions_.lease->database(), ticks_, parts.random),
        listener_(url, "daymark_news") {}

  Replica(const Replica&) = delete;
  Replica& operator=(const Replica&) = delete;
  Replica(Replica&&) = delete;
  Replica& operator=(Replica&&) = delete;

  ~Replica() override {
    leading_.reset();
    leasing_.reset();
    (void)lease_.resign();  // else it runs out
  }

  Outcome<void> open(const ServiceParts& parts) {
    DAYMARK_CHECK(check_log_key(*files_, parts.log, sessions_.door->database().name()));
    DAYMARK_TRY(const order::Charter first, about(order::parse_charter(parts.charter), "charter"));
    if (!files_->exists("head.signed")) DAYMARK_CHECK(check_fairness(first, true));
    DAYMARK_CHECK(warn_of_lagging_standbys(sessions_.door->database()));
    DAYMARK_TRY(renewals_, RenewalDesk::open({.records = records_.get(),
                                              .disk = nullptr,
                                              .verifier = lanes::fastest_verifier(),
                                              .shared = requests_.get()}));
    authority_.emplace(AuthorityParts{records_.get(), leaves_.get(), &publisher_, renewals_.get(),
                                      &parts.clock, &parts.random, parts.charter, grants_.get(),
                                      &parts.watch, options_.rate, this, true});
    leader_.emplace(
        LeaderParts{lease_, *sessions_.records, *sessions_.log, *authority_, parts.log});
    return authority_->start();
  }

  Authority& authority() override { return *authority_; }

  GrantSource& grants() override { return *grants_; }

  /// The first replica becomes the leader before it serves, and fails to start if the log does not
  /// open.
  Outcome<void> begin(const std::string& url) override {
    url_ = options_.advertise.empty() ? url : options_.advertise;
    lease_trouble_.note(keep_lease());
    leasing_.emplace(RetryPace{step_period, step_period}, [this] {
      lease_trouble_.note(keep_lease());
      return false;
    });
    DAYMARK_CHECK(leader_->step());
    leading_.emplace(RetryPace{step_period, step_period}, [this] {
      const Outcome<void> done = leader_->step();
      if (!done) log_trouble_.note(done);
      if (!done && !is_passing(done.error())) must_resign_ = true;
      return false;
    });
    listening_.emplace(RetryPace{Millis{10}, seconds(1)}, [this] {
      const Outcome<bool> heard = listener_.wait(Millis{250});
      if (heard.value_or(false)) authority_->announce_change();
      return !heard;
    });
    return {};
  }

  bool must_leave() override { return has_left_; }

 private:
  Leadership leadership() override {
    const LeaseView lease = lease_.view();
    return {leader_->leads(), lease.is_alive, lease.term};
  }

  std::optional<net::HttpResponse> forward(const net::HttpRequest& request) override {
    const TickMillis begun = ticks_.tick();
    while (!leader_->leads()) {
      const LeaseView lease = lease_.view();
      const bool is_elsewhere = lease.is_alive && !lease.token;
      Outcome<net::HttpResponse> answer = refuse(errc::authority_not_leader, request.path);
      if (is_elsewhere && !is_forwarded(request)) {
        answer = ask_leader(lease.leader, request, options_.insecure_cleartext);
      }
      if (answer) return *std::move(answer);
      const bool gives_up =
          ticks_.tick() - begun >= leader_patience || (is_forwarded(request) && !lease.token);
      if (gives_up) return error_response(answer.error());
      std::this_thread::sleep_for(std::chrono::milliseconds(step_period.value));
    }
    return std::nullopt;
  }

  /// Any commit that writes waits for the standbys.
  Outcome<void> confirm() override {
    return sessions_.records->write(Writer::leader,
                                    "INSERT INTO probes(one, at) VALUES(2, 0) ON CONFLICT(one) DO "
                                    "UPDATE SET at = probes.at + 1");
  }

  Outcome<StoreProgress> progress() override {
    StoreProgress out;
    DAYMARK_CHECK(sessions_.records->database().each(
        "SELECT orders, (SELECT content FROM log_files WHERE name = 'checkpoint' AND part = 0) "
        "FROM changes",
        {}, [&](const store::Columns& row) -> Outcome<void> {
          DAYMARK_TRY(out.changes, row.integer(0));
          if (row.is_null(1)) return {};
          DAYMARK_TRY(const std::string_view text, row.text(1));
          DAYMARK_TRY(const tlog::Checkpoint published,
                      about(tlog::parse_checkpoint(text), "checkpoint"));
          out.log_size = published.head.size.value;
          leader_->remember(published.head.size, text);
          return {};
        }));
    return out;
  }

  Outcome<std::vector<Byte>> log_file(const std::string& path) override {
    const auto missing = [&] { return refuse(errc::authority_not_found, "/" + path); };
    if (path != "checkpoint" && !tlog::parse_tile_path(path)) return missing();
    Outcome<std::vector<Byte>> content = files_->read(path);
    if (!content && content.error().error.code == errc::file_not_opened) return missing();
    return content;
  }

  /// Whether the failure is the database's, so that another leader would have it too.
  static bool is_passing(const Failure& failure) {
    const Errc code = failure.error.code;
    return code == errc::store_io || code == errc::store_not_opened ||
           code == errc::authority_not_leader;
  }

  Outcome<void> keep_lease() {
    if (must_resign_.exchange(false)) DAYMARK_CHECK(lease_.resign());
    DAYMARK_TRY(const StoreState state, state_of(sessions_.lease->database()));
    if (state.residence != Residence::home) has_left_ = true;
    if (has_left_) return {};
    DAYMARK_TRY(const std::string pin, own_pin());
    return lease_.step({url_, pin});
  }

  /// Read again when the file has changed, as the server does.
  Outcome<std::string> own_pin() {
    if (options_.tls.empty()) return std::string();
    DAYMARK_TRY(std::string pem, read_text(options_.tls.certificate_file));
    if (pem == certificate_) return pin_;
    DAYMARK_TRY(const Digest pin, net::certificate_pin(pem));
    certificate_ = std::move(pem);
    return pin_ = to_hex(pin);
  }

  const ServerOptions& options_;
  SystemClock ticks_;  ///< A simulated clock's steps would end leases.
  Sessions sessions_;
  std::unique_ptr<Records> records_ = records_in(*sessions_.records);
  std::unique_ptr<LeafArchive> leaves_ = leaves_in(*sessions_.records);
  std::unique_ptr<SharedRequests> requests_ = requests_in(*sessions_.records);
  std::unique_ptr<GrantSource> grants_ = grants_in(*sessions_.door);
  std::unique_ptr<tlog::LogDisk> files_ = log_files_in(*sessions_.door);
  Publisher publisher_;
  std::unique_ptr<RenewalDesk> renewals_;
  std::optional<Authority> authority_;
  Lease lease_;
  std::optional<Leader> leader_;
  std::string url_;
  std::string certificate_;
  std::string pin_;
  std::atomic<bool> must_resign_{false};
  std::atomic<bool> has_left_{false};
  TroubleLog lease_trouble_{"cannot maintain the leader lease: "};
  TroubleLog log_trouble_{"cannot take over the log: "};
  std::optional<RetryLoop> leasing_;
  std::optional<RetryLoop> leading_;
  store::PostgresListener listener_;
  std::optional<RetryLoop> listening_;
};

}  // namespace

Outcome<std::unique_ptr<Service>> open_replica(const store::PostgresUrl& url,
                                               const ServiceParts& parts) {
  DAYMARK_TRY(Sessions sessions, open_sessions(url));
  auto out = std::make_unique<Replica>(url, std::move(sessions), parts);
  DAYMARK_CHECK(out->open(parts));
  return std::unique_ptr<Service>(std::move(out));
}

}  // namespace daymark::authority::postgres
