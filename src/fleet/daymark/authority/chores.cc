#include <chrono>
#include <map>
#include <thread>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "daymark/authority/chores_internal.h"
#include "daymark/authority/follower.h"
#include "daymark/authority/gpus/retirements.h"
#include "daymark/authority/health/peer_watch.h"
#include "daymark/authority/licences/batch_interval.h"
#include "daymark/authority/licences/batch_pruning.h"
#include "daymark/authority/licences/geofences.h"
#include "daymark/authority/metering/collector.h"
#include "daymark/authority/orders/charter_renewal.h"
#include "daymark/authority/retry_loop.h"
#include "daymark/authority/trouble_internal.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/url.h"

namespace daymark::authority {

namespace {

/// Publishes pending orders. It logs an unpublished order once, and again when the reason changes.
class Publishing {
 public:
  explicit Publishing(Authority& authority) : authority_(authority) {}

  /// Returns whether to retry with a longer pause. A replica's database usually returns sooner than
  /// witnesses do, so its failure does not lengthen the pause.
  bool attempt() {
    if (!authority_.leads()) return false;
    const Outcome<PendingReport> report = authority_.publish_pending();
    trouble_.note(report);
    if (!report) return !authority_.leadership();
    if (report->unpublished.empty()) last_warnings_.clear();
    for (const PendingReport::Unpublished& order : report->unpublished) {
      const std::string line =
          fmt::format("order {} is not published{}: {}", to_hex(order.hash),
                      order.hopeless ? " and never will be" : " yet", describe(order.why));
      if (std::exchange(last_warnings_[order.hash], line) != line) {
        write_log(LogLevel::warning, "authority", line);
      }
    }
    return report->worth_another();
  }

 private:
  Authority& authority_;
  TroubleLog trouble_;
  std::map<Digest, std::string> last_warnings_;
};

/// Checks that the witnesses and mirrors are reachable.
class PeerChecks {
 public:
  explicit PeerChecks(ChoreParts parts) : parts_(std::move(parts)) {}

  /// Queries every peer. Peers that start together with the authority get a moment to do so.
  bool attempt() {
    constexpr std::chrono::milliseconds pause(100);
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(3);
    std::vector<std::string> silent = parts_.authority.peer_urls();
    const auto responds = [this](const std::string& url) { return parts_.stopping || query(url); };
    std::erase_if(silent, responds);
    while (is_first_ && !silent.empty() && std::chrono::steady_clock::now() < deadline) {
      std::this_thread::sleep_for(pause);
      std::erase_if(silent, responds);
    }
    is_first_ = false;
    parts_.authority.problem_board().update([&](ProblemNotes& notes) {
      notes.peers_checked = true;
      notes.silent_peers = {silent.begin(), silent.end()};
    });
    return false;
  }

 private:
  /// Returns whether the peer is reachable. The head that it serves shows a restored store that it
  /// is behind, without waiting for the next order.
  bool query(const std::string& listed) {
    const std::string url = parts_.options.url_of_peer(listed);
    constexpr net::HttpLimits limits{.connect_timeout = seconds(2), .answer_timeout = seconds(2)};
    const auto answer = net::http_get(net::join_url(url, "healthz"), limits);
    const bool is_reachable = answer && answer->status < 500;
    parts_.watch.note(listed, is_reachable);
    if (!parts_.authority.leads()) return is_reachable;
    if (is_reachable && parts_.watch.refusal_of(listed)) parts_.authority.ask_peer_again(listed);
    const Outcome<std::string> head = fetch_peer_head(url, parts_.origin, limits);
    const Outcome<void> heard = head ? parts_.authority.hear_head(*head) : Outcome<void>{};
    if (!heard) trouble_.note(heard);
    return is_reachable;
  }

  bool is_first_ = true;
  ChoreParts parts_;
  TroubleLog trouble_;
};

/// Adopts the orders that another authority has published.
class Following {
 public:
  Following(const ServerOptions& options, Authority& authority)
      : authority_(authority),
        followed_(options.follow, options.follow_access),
        follower_(
            followed_,
            [&authority](const governor::OrderParts& logged) { return authority.adopt(logged); }),
        trouble_(fmt::format("following {}: ", options.follow)) {}

  /// Returns true if it failed and should be retried after a pause.
  bool attempt() {
    if (followed_.url().empty() || !authority_.leads()) return false;
    const Outcome<std::size_t> done = follower_.catch_up();
    trouble_.note(done);
    return !done;
  }

 private:
  Authority& authority_;
  AuthorityClient followed_;
  Follower follower_;
  TroubleLog trouble_;
};

/// Drafts licence batches on a schedule, and logs each draft that waits for signatures.
class Issuing {
 public:
  Issuing(const ServerOptions& options, Authority& authority)
      : options_(options), authority_(authority) {}

  bool attempt() {
    if (options_.issue_file.empty() || !authority_.leads()) return false;
    // A batch that is drafted in the middle of a clock step would miss the slower hosts.
    if (!is_requested && net::is_clock_advancing(options_.clock_file)) return false;
    const Outcome<bool> drafted = draft();
    trouble_.note(drafted);
    authority_.problem_board().update([&](ProblemNotes& notes) {
      notes.draft_failure = drafted ? std::nullopt : std::optional(drafted.error());
    });
    if (drafted && *drafted) {
      write_log(LogLevel::info, "authority", "a batch of licences is waiting for signatures");
      ++drafts;
    }
    return false;
  }

  std::atomic<bool> is_requested = false;
  std::atomic<std::uint64_t> drafts = 0;

 private:
  Outcome<bool> draft() {
    DAYMARK_TRY(const std::string terms, read_text(options_.issue_file, terms_size_max));
    examine_geofences(terms);
    DAYMARK_TRY(const Millis every, interval(terms));
    Outcome<bool> drafted = authority_.issue(terms, every);
    if (drafted) return drafted;
    return std::unexpected(
        Failure(drafted.error().error, options_.issue_file, drafted.error().detail));
  }

  /// The draft reports terms that cannot be read.
  Outcome<Millis> interval(const std::string& text) {
    if (!options_.scales_issue_interval) return options_.issue_every;
    DAYMARK_TRY(const std::uint64_t gpus, authority_.records().chip_count());
    if (gpus <= gpus_per_batch_hour) return options_.issue_every;
    DAYMARK_TRY(const order::Charter charter, about(authority_.orders().charter(), "charter"));
    if (std::exchange(measured_terms_, text) != text) validity_ = shortest_validity(text, charter);
    const Millis out = batch_interval(gpus, validity_, charter.bounds);
    if (!std::exchange(has_started_, true)) DAYMARK_CHECK(skip_needless_recovery(out));
    return out;
  }

  static Millis shortest_validity(const std::string& text, const order::Charter& charter) {
    const Outcome<BatchTerms> terms = parse_terms(text, charter);
    if (!terms) return {};
    Millis out = terms->common.validity;
    for (const auto& [chip, own] : terms->chips)
      out = std::min(out, own.validity);
    return out;
  }

  /// A recovery drafts many batches, which a large fleet needs only if it has missed one.
  Outcome<void> skip_needless_recovery(Millis every) {
    DAYMARK_TRY(const auto newest, authority_.records().batches({.limit = 1}));
    if (newest.empty()) return {};
    DAYMARK_TRY(const auto stored, authority_.records().order(newest.front().order));
    const UnixMillis now = authority_.clock().now();
    if (!stored || !stored->publication || now - stored->publication->logged_at > every + hours(1))
      return {};
    const auto lock = authority_.lock();
    authority_.issues().note_activity(now);
    return {};
  }

  /// The result changes only with the terms and the charters. A draft reports any error.
  void examine_geofences(const std::string& terms) {
    const CharterChain& chain = authority_.orders().charters();
    const UnixMillis now = authority_.clock().now();
    auto inputs = std::tuple(terms, chain.in_force(now).hash, chain.links().size());
    if (inputs == examined_) return;
    const auto lock = authority_.lock();
    const auto problem = Geofences(authority_.records(), chain, now).problem_in(terms);
    if (problem || problem.error().error.code == errc::json_malformed)
      examined_ = std::move(inputs);
    authority_.problem_board().update(
        [&](ProblemNotes& notes) { notes.geofence_problem = problem.value_or(""); });
  }

  const ServerOptions& options_;
  Authority& authority_;
  std::tuple<std::string, Digest, std::size_t> examined_;
  std::string measured_terms_;
  Millis validity_;  ///< The shortest in `measured_terms_`.
  bool has_started_ = false;
  TroubleLog trouble_{"cannot draft licences: "};
};

/// Proposes the charter's renewal.
class Renewing {
 public:
  explicit Renewing(Authority& authority) : authority_(authority) {}

  bool attempt() {
    if (!authority_.leads()) return false;
    const Outcome<bool> proposed = propose_renewal(authority_, random_);
    trouble_.note(proposed);
    if (proposed.value_or(false))
      write_log(LogLevel::info, "authority", "the charter's renewal is waiting for signatures");
    return false;
  }

 private:
  Authority& authority_;
  crypto::SystemRandom random_;
  TroubleLog trouble_{"cannot propose the charter's renewal: "};
};

/// Revokes the credentials of retired hosts.
class Retiring {
 public:
  explicit Retiring(Authority& authority) : authority_(authority) {}

  bool attempt() {
    if (authority_.leads()) trouble_.note(end_retired_credentials(authority_));
    return false;
  }

 private:
  Authority& authority_;
  TroubleLog trouble_{"cannot revoke the credential of a retired host: "};
};

/// Prunes old licence batches, for at most a second at a time.
class Pruning {
 public:
  explicit Pruning(ChoreParts parts) : parts_(std::move(parts)) {}

  bool attempt() {
    if (parts_.authority.leads()) trouble_.note(prune());
    return false;
  }

 private:
  Outcome<void> prune() {
    Authority& authority = parts_.authority;
    DAYMARK_TRY(const Millis retention,
                update_retention(authority.records(), parts_.options.batch_retention));
    if (std::exchange(logged_retention_, retention) != retention)
      write_log(LogLevel::info, "authority", "keeping licence batches for " + to_words(retention));
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(1);
    for (bool has_more = true; has_more && std::chrono::steady_clock::now() < deadline;) {
      DAYMARK_TRY(has_more,
                  prune_oldest_batch(authority.records(), authority.archive(), retention));
    }
    return {};
  }

  ChoreParts parts_;
  Millis logged_retention_;
  TroubleLog trouble_{"cannot prune old licence batches: "};
};

/// Keeps the usage history up to date.
class UsageCounting {
 public:
  UsageCounting(const ServerOptions& options, Authority& authority)
      : authority_(authority), collector_(authority, options.peak_of_model) {}

  bool attempt() {
    if (!authority_.leads()) return false;
    trouble_.note(is_requested.exchange(false) ? collector_.count_all() : collector_.step());
    return false;
  }

  std::atomic<bool> is_requested = false;

 private:
  Authority& authority_;
  metering::Collector collector_;
  TroubleLog trouble_{"cannot update the usage history: "};
};

}  // namespace

struct Chores::Loops {
  explicit Loops(const ChoreParts& parts)
      : authority(parts.authority),
        peers(parts),
        publishing(parts.authority),
        following(parts.options, parts.authority),
        issuing(parts.options, parts.authority),
        renewing(parts.authority),
        retiring(parts.authority),
        pruning(parts),
        counting(parts.options, parts.authority),
        look({parts.options.peer_check, parts.options.peer_check},
             [this] { return peers.attempt(); }),
        publish(parts.options.retry, [this] { return publishing.attempt(); }),
        follow(parts.options.retry, [this] { return following.attempt(); }),
        issue({seconds(1), seconds(1)}, [this] { return issuing.attempt(); }),
        renew({seconds(10), seconds(10)}, [this] { return renewing.attempt(); }),
        retire({seconds(2), seconds(2)}, [this] { return retiring.attempt(); }),
        prune({seconds(10), seconds(10)}, [this] { return pruning.attempt(); }),
        count({Millis{500}, Millis{500}}, [this] { return counting.attempt(); }) {}

  Authority& authority;
  PeerChecks peers;
  Publishing publishing;
  Following following;
  Issuing issuing;
  Renewing renewing;
  Retiring retiring;
  Pruning pruning;
  UsageCounting counting;
  RetryLoop look;
  RetryLoop publish;
  RetryLoop follow;
  RetryLoop issue;
  RetryLoop renew;
  RetryLoop retire;
  RetryLoop prune;
  RetryLoop count;
};

Chores::Chores(const ChoreParts& parts) : loops_(std::make_unique<Loops>(parts)) {
  parts.authority.problem_board().update([&](ProblemNotes& notes) {
    notes.issues_licences = !parts.options.issue_file.empty();
    notes.certificate_file = parts.options.tls.certificate_file;
    notes.serving_since = parts.authority.clock().now();
    notes.terms_file = parts.options.issue_file;
    if (!parts.authority.leadership()) notes.directory = parts.options.folder;
  });
}

Chores::~Chores() = default;

std::string Chores::run_now(const std::stop_token& stop) {
  Loops& all = *loops_;
  all.issuing.is_requested = true;
  all.counting.is_requested = true;
  // A batch is drafted only when a second attempt finds that no further requests have arrived.
  for (RetryLoop* loop : {&all.look, &all.follow, &all.publish, &all.issue, &all.issue, &all.renew,
                          &all.retire, &all.prune, &all.count})
    loop->attempt_now(stop);
  all.issuing.is_requested = false;
  // The orders that apply to a host also depend on the time.
  all.authority.announce_change();
  const auto lock = all.authority.lock();
  return fmt::format("{} {}", all.authority.log_size(), all.issuing.drafts.load());
}

}  // namespace daymark::authority
