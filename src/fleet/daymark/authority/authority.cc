#include "daymark/authority/authority.h"

#include <algorithm>
#include <iterator>
#include <map>

#include <fmt/format.h>

#include "daymark/authority/access/key_login.h"
#include "daymark/authority/forecast/batch_summary.h"
#include "daymark/authority/gpus/retirements.h"
#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/routes/routes.h"
#include "daymark/authority/sync/statements.h"
#include "daymark/base/timer.h"

namespace daymark::authority {

namespace {

/// A place in a queue.
class Turn {
 public:
  explicit Turn(std::atomic<int>& waiting) : waiting_(waiting), place_(++waiting) {}

  Turn(const Turn&) = delete;
  Turn& operator=(const Turn&) = delete;
  Turn(Turn&&) = delete;
  Turn& operator=(Turn&&) = delete;

  ~Turn() { --waiting_; }

  [[nodiscard]] bool is_within(int most) const { return place_ <= most; }

 private:
  std::atomic<int>& waiting_;
  int place_;
};

constexpr int writing_max = 10;

bool extends_log(const Route& route) {
  return route.served_by == ServedBy::leader && route.method != "GET" &&
         route.exclusion != Exclusion::drafts;
}

bool is_independent(const Route& route) {
  return route.served_by == ServedBy::any && route.exclusion == Exclusion::by_server;
}

net::HttpResponse file_response(const Outcome<std::vector<Byte>>& content) {
  if (!content) return error_response(content.error());
  return {.status = 200,
          .content_type = "application/octet-stream",
          .body = std::string(text_of(*content)),
          .headers = {}};
}

}  // namespace

/// Caches the latest responses of the routes that need no credential. A flood of unauthenticated
/// requests gets these, and so takes neither the authority's lock nor places in its queue.
/// Thread-safe.
class Authority::PublicAnswers {
 public:
  /// Returns nothing if there is no response from the last second.
  std::optional<net::HttpResponse> find(const net::HttpRequest& request, UnixMillis now) const {
    const MutexLock lock(mutex_);
    const auto found = by_target_.find(request.path + "?" + request.query);
    if (found == by_target_.end() || has_elapsed(seconds(1), found->second.time, now)) return {};
    return found->second.response;
  }

  void keep(const net::HttpRequest& request, const net::HttpResponse& response, UnixMillis now) {
    constexpr std::size_t kept_max = 64;
    const MutexLock lock(mutex_);
    if (by_target_.size() >= kept_max) {
      std::erase_if(by_target_, [](const auto& kept) { return !kept.first.ends_with('?'); });
    }
    by_target_[request.path + "?" + request.query] = {response, now};
  }

  /// Must be called after anything that may change the responses.
  void clear() {
    const MutexLock lock(mutex_);
    by_target_.clear();
  }

 private:
  struct Kept {
    net::HttpResponse response;
    UnixMillis time;
  };

  mutable Mutex mutex_;
  std::map<std::string, Kept> by_target_ DAYMARK_GUARDED_BY(mutex_);
};

Authority::Authority(AuthorityParts parts)
    : public_answers_(std::make_unique<PublicAnswers>()),
      parts_(std::move(parts)),
      door_(parts_.grants, parts_.rate, *parts_.clock),
      orders_(*parts_.records, *parts_.archive, *parts_.publisher, *parts_.clock, parts_.charter),
      batches_({*parts_.records, *parts_.archive, parts_.renewals->chips(), parts_.renewals},
               orders_, *parts_.clock, *parts_.random),
      issues_(batches_, orders_, parts_.renewals->chips(), *parts_.clock, parts_.renewals),
      leaves_(*parts_.records, *parts_.archive),
      limits_(*parts_.records, *parts_.archive),
      batch_summaries_(
          std::make_unique<forecast::BatchSummaries>(*parts_.records, *parts_.archive)),
      appeals_(*parts_.records, *parts_.publisher, orders_),
      findings_(*parts_.records, *parts_.publisher, orders_),
      chips_(*parts_.records, *parts_.clock),
      admissions_(*parts_.records, orders_, *parts_.clock),
      statements_(std::make_unique<sync::StatementWriter>(*this)) {
  parts_.publisher->wait_outside(mutex_.native());
}

Authority::~Authority() = default;

void Authority::on_change(std::function<void()> listener) {
  const MutexLock lock(listener_mutex_);
  listener_ = std::move(listener);
}

void Authority::announce_change() {
  const MutexLock lock(listener_mutex_);
  if (listener_) listener_();
}

/// A write that failed may have changed something, too.
void Authority::after_write() {
  if (parts_.publisher->has_log()) log_size_ = parts_.publisher->log().head().size.value;
  note_leader_state();
  announce_change();
}

void Authority::note_leader_state() {
  const Outcome<void> log = check_log();
  problem_board_.update([&](ProblemNotes& notes) {
    notes.log = log;
    notes.refusals = issues_.refusals();
    notes.waiting_since = issues_.waiting_since();
  });
}

ProblemNotes Authority::problem_notes() {
  std::unique_lock lock(mutex_.native(), std::defer_lock);
  if (!is_concurrent() || lock.try_lock()) {
    // In an authority that is not concurrent, the route that calls this holds the mutex.
    mutex_.assume_held();
    note_leader_state();
  }
  return problem_board_.notes();
}

std::unique_lock<std::mutex> Authority::lock_unless_concurrent() {
  return is_concurrent() ? std::unique_lock<std::mutex>() : lock();
}

Outcome<void> Authority::start() {
  const MutexLock lock(mutex_);
  DAYMARK_CHECK(parts_.replication == nullptr ? orders_.load() : load_changes());
  after_write();
  return parts_.replication == nullptr ? Outcome<void>{} : pin_charter();
}

/// Replicas with different first charters would judge the same orders differently. A store of an
/// earlier release has no pin: its orders have to be under this charter or its amendments.
Outcome<void> Authority::pin_charter() {
  const Digest hash = orders_.charters().links().front()->charter.hash;
  const auto refused = [&] { return refuse(errc::authority_charter_other, "--charter"); };
  Records& records = *parts_.records;
  DAYMARK_TRY(auto pins, records.documents(DocumentKind::first_charter, {}));
  if (pins.empty()) {
    DAYMARK_TRY(const auto first, records.orders_page({.after = 0, .limit = 1}));
    for (const StoredOrder& stored : first) {
      DAYMARK_TRY(const auto parsed, parse_file(stored.file));
      if (orders_.charters().find(parsed->order.charter) == nullptr) return refused();
    }
    // Under its own subject, so that of two replicas that start at once the first one wins.
    const Document own{
        DocumentKind::first_charter, {}, {hash.begin(), hash.end()}, {0}, clock().now()};
    DAYMARK_CHECK(records.put_document(own));
    DAYMARK_TRY(pins, records.documents(DocumentKind::first_charter, {}));
  }
  return pins.empty() || equal(pins.front().subject, hash) ? Outcome<void>{} : refused();
}

bool Authority::leads() const {
  return parts_.replication == nullptr || parts_.replication->leadership().is_leader;
}

std::optional<Leadership> Authority::leadership() const {
  if (parts_.replication == nullptr) return std::nullopt;
  return parts_.replication->leadership();
}

Outcome<void> Authority::catch_up() {
  const auto lock = lock_unless_concurrent();
  return load_changes();
}

Outcome<void> Authority::load_changes() {
  if (parts_.replication == nullptr) return {};
  // The count before the orders: a change in between is seen again the next time.
  DAYMARK_TRY(const StoreProgress now, parts_.replication->progress());
  for (std::uint64_t size = log_size_; size < now.log_size;)
    log_size_.compare_exchange_weak(size, now.log_size);
  if (loaded_changes_ == now.changes) return {};
  const MutexLock loading(load_mutex_);
  if (loaded_changes_ < 0) {
    DAYMARK_CHECK(orders_.load());
  } else if (loaded_changes_ != now.changes) {
    DAYMARK_CHECK(orders_.load_since(loaded_changes_));
  }
  loaded_changes_ = now.changes;
  return {};
}

std::uint64_t Authority::log_size() const {
  const bool may_ask = !is_concurrent() && parts_.publisher->has_log();
  return may_ask ? parts_.publisher->log().head().size.value : log_size_.load();
}

Outcome<void> Authority::check_log() {
  if (leads()) return parts_.publisher->check_cosigned_head();
  const bool has_leader = parts_.replication->leadership().has_leader;
  return has_leader ? Outcome<void>{} : refuse(errc::authority_not_leader, "log");
}

Outcome<PendingReport> Authority::publish_pending() {
  const MutexLock extending(log_mutex_);
  const MutexLock lock(mutex_);
  DAYMARK_CHECK(load_changes());
  Outcome<PendingReport> out = orders_.publish_pending();
  if (!out || out->published > 0 || !out->unpublished.empty()) after_write();
  return out;
}

Outcome<void> Authority::adopt(const governor::OrderParts& logged) {
  const MutexLock extending(log_mutex_);
  const MutexLock lock(mutex_);
  DAYMARK_CHECK(load_changes());
  Outcome<void> out = orders_.adopt(logged);
  after_write();
  return out;
}

Outcome<bool> Authority::issue(std::string_view terms, Millis every) {
  const MutexLock drafting(draft_mutex_);
  MutexLock extending(log_mutex_);
  MutexLock lock(mutex_);
  DAYMARK_CHECK(load_changes());
  if (!is_concurrent()) return issues_.look(terms, every);
  // The analysis cannot follow scoped locks into a lambda.
  const auto draft_without_locks = [&]() DAYMARK_NO_THREAD_SAFETY_ANALYSIS {
    lock.unlock();
    extending.unlock();
    Outcome<BatchDraft> out = batches_.draft(terms);
    extending.lock();
    lock.lock();
    return out;
  };
  Outcome<bool> out = issues_.look_with(draft_without_locks, terms, every);
  note_leader_state();
  return out;
}

net::HttpResponse Authority::handle(const net::HttpRequest& request) {
  net::HttpResponse out = answer(request);
  tally_.count(out.status);
  return out;
}

net::HttpResponse Authority::answer(const net::HttpRequest& request) {
  if (request.method == "GET" && is_log_file(request.path)) {
    return file_response(log_file(request.path));
  }
  std::string allowed;
  for (const Route& route : routes()) {
    auto arguments = match(route.pattern, request.path);
    if (!arguments) continue;
    if (route.method == request.method) return call(route, {&request, std::move(*arguments), {}});
    allowed += (allowed.empty() ? "" : ", ") + std::string(route.method);
  }
  const std::string asked = request.method + " " + request.path;
  if (allowed.empty()) return error_response(Failure(errc::authority_not_found, asked));
  net::HttpResponse out = error_response(Failure(errc::authority_method, asked));
  out.headers.push_back({"Allow", allowed});  // RFC 9110 §15.5.6
  return out;
}

Outcome<Caller> Authority::identify(const net::HttpRequest& request, const Route& route) {
  const std::optional<std::string_view> login = key_login_in(request);
  if (!login || route.roles.is_public() || parts_.grants == nullptr) {
    return door_.admit(request, route.roles);
  }
  // The caller is still unknown, so it gets the charter under the limits of the public route.
  net::HttpRequest query;
  query.method = "GET";
  query.path = "/charter";
  const net::HttpResponse encoded =
      call_publicly(*std::ranges::find(routes(), query.path, &Route::pattern), {&query, {}, {}});
  if (encoded.status != 200) return refuse(errc::authority_busy, request.path);
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(bytes_of(encoded.body)), "charter"));
  Outcome<Caller> caller = admit_key_login(*login, request.path, charter, clock().now());
  if (!caller && request.path.starts_with("/amendments/")) {
    if (Outcome<Caller> future = identify_future_party(*login, request.path)) return future;
  }
  if (!caller || route.roles.has(Role::signer)) return caller;
  return admit_party_as_reader(*std::move(caller), route, charter);
}

/// A party may verify the amendment that names it while that is in its notice period.
Outcome<Caller> Authority::identify_future_party(std::string_view login, std::string_view path) {
  const ByteView newest = orders_.charters().links().back()->charter.encoded;
  DAYMARK_TRY(const order::Charter next, about(order::parse_charter(newest), "charter"));
  return admit_key_login(login, path, next, clock().now());
}

/// Who may not come in takes nobody's place in the queue.
net::HttpResponse Authority::call(const Route& route, RouteCall call) {
  const net::HttpRequest& request = *call.request;
  Outcome<Caller> caller = identify(request, route);
  if (!caller) return error_response(caller.error());
  call.caller = std::move(*caller);
  if (const Millis wait = door_.wait_of(call.caller); wait.value > 0) {
    return retry_later(Failure(errc::authority_rate, request.path), wait);
  }
  if (request.body.size() > route.body_max) {
    return error_response(Failure(errc::authority_body_large, request.path,
                                  fmt::format("limit {} bytes", route.body_max)));
  }
  return route.roles.is_public() ? call_publicly(route, call) : call_in_turn(route, call);
}

/// Two strangers at a time get a fresh answer, and the others a copy of it.
net::HttpResponse Authority::call_publicly(const Route& route, const RouteCall& call) {
  const net::HttpRequest& request = *call.request;
  const Turn turn(strangers_);
  if (!turn.is_within(2)) {
    if (auto kept = public_answers_->find(request, clock().now())) return *std::move(kept);
    // There are few charters, and endless other queries.
    if (request.query.empty()) return call_in_turn(route, call);
    if (!turn.is_within(4))
      return retry_later(Failure(errc::authority_busy, request.path), seconds(1));
  }
  Outcome<net::HttpResponse> response = run(route, call);
  return response ? std::move(*response) : error_response(response.error());
}

net::HttpResponse Authority::call_in_turn(const Route& route, const RouteCall& call) {
  const net::HttpRequest& request = *call.request;
  if (is_concurrent() && is_independent(route)) {
    Outcome<net::HttpResponse> response = run(route, call);
    return response ? std::move(*response) : error_response(response.error());
  }
  const Turn turn(waiting_);
  // Those that wait for witnesses leave some places to the others.
  const std::optional<Turn> writer =
      extends_log(route) ? std::optional<Turn>(std::in_place, writing_) : std::nullopt;
  if (!turn.is_within(waiting_max) || (writer && !writer->is_within(writing_max)))
    return retry_later(Failure(errc::authority_busy, request.path), seconds(1));
  if (route.served_by == ServedBy::leader && !leads()) {
    if (std::optional<net::HttpResponse> leaders = forward(request)) return *std::move(leaders);
  }
  Outcome<net::HttpResponse> response = run(route, call);
  return response ? std::move(*response) : error_response(response.error());
}

std::optional<net::HttpResponse> Authority::forward(const net::HttpRequest& request) {
  const Turn turn(forwarding_);
  if (turn.is_within(forwarding_max)) return parts_.replication->forward(request);
  return retry_later(Failure(errc::authority_busy, request.path), seconds(1));
}

Outcome<net::HttpResponse> Authority::run(const Route& route, const RouteCall& call) {
  if (extends_log(route)) return run_log_write(route, call);
  const bool drafts = route.exclusion == Exclusion::drafts;
  std::optional<MutexLock> drafting;
  if (drafts) drafting.emplace(draft_mutex_);
  const bool takes_turns = !drafts && route.exclusion != Exclusion::none && !is_independent(route);
  const auto held = takes_turns ? lock() : lock_unless_concurrent();
  DAYMARK_CHECK(load_changes());
  DAYMARK_CHECK(check_not_retired(*this, route, call.caller));
  Outcome<net::HttpResponse> out = route.handler(*this, call);
  if (out && route.roles.is_public()) public_answers_->keep(*call.request, *out, clock().now());
  return out;
}

Outcome<net::HttpResponse> Authority::run_log_write(const Route& route, const RouteCall& call) {
  const MutexLock extending(log_mutex_);
  const MutexLock lock(mutex_);
  DAYMARK_CHECK(load_changes());
  DAYMARK_CHECK(check_not_retired(*this, route, call.caller));
  Outcome<net::HttpResponse> out = route.handler(*this, call);
  public_answers_->clear();
  after_write();
  if (out && parts_.replication != nullptr) DAYMARK_CHECK(parts_.replication->confirm());
  return out;
}

Outcome<std::vector<Byte>> Authority::log_file(const std::string& path) const {
  if (parts_.replication != nullptr) return parts_.replication->log_file(path.substr(1));
  Outcome<std::vector<Byte>> content = parts_.publisher->resource(path.substr(1));
  if (!content) return refuse(errc::authority_not_found, path);
  return content;
}

Outcome<void> Authority::hear_head(const std::string& head) {
  const MutexLock extending(log_mutex_);
  const MutexLock lock(mutex_);
  Outcome<void> out = parts_.publisher->hear_head(head);
  note_leader_state();
  return out;
}

std::vector<std::string> Authority::peer_urls() {
  const auto lock = lock_unless_concurrent();
  const Result<order::Charter> charter = orders_.charter();
  if (!charter) return {};
  std::vector<std::string> out = urls_of(charter->log_policy);
  std::ranges::move(urls_of(charter->mirror_policy), std::back_inserter(out));
  return out;
}

std::optional<Failure> Authority::refusal_of(const std::string& peer_url) const {
  return parts_.peers == nullptr ? std::nullopt : parts_.peers->refusal_of(peer_url);
}

void Authority::ask_peer_again(const std::string& url) {
  const Outcome<std::vector<Byte>> published = log_file("/checkpoint");
  const Result<order::Charter> charter = orders_.charter();
  if (published && charter)
    parts_.publisher->ask_again(*charter, url, std::string(text_of(*published)));
}

Outcome<void> Authority::exchange_grant(const std::string& id, const Grant& next) {
  if (parts_.grants == nullptr) return refuse(errc::authority_role_denied, id);
  return parts_.grants->exchange(id, next);
}

PeerCount Authority::count_peers(std::span<const std::string> urls) const {
  const auto answers = [&](const std::string& url) {
    return parts_.peers != nullptr && parts_.peers->reachable(url);
  };
  return {static_cast<std::uint64_t>(std::ranges::count_if(urls, answers)), urls.size()};
}

}  // namespace daymark::authority
