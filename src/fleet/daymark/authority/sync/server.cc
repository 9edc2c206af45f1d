#include "daymark/authority/sync/server.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/retry_loop.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/authority/sync/news.h"
#include "daymark/authority/sync/return_surge.h"
#include "daymark/authority/sync/statements.h"
#include "daymark/authority/trouble_internal.h"

namespace daymark::authority::sync {

namespace {

/// Waits end on these ticks. Answering many hosts at once costs far less than waking for each.
constexpr Millis tick_period{500};
/// Covers a lost notification, and what changes with time alone.
constexpr Millis refresh_period = seconds(5);
/// Bounds the size of a query, and lets the first responses leave while the rest are made.
constexpr std::size_t hosts_at_once = 256;

/// Beacon receipts and usage summaries cost the most to verify, and no GPU waits for them. While
/// the fleet returns from an outage, licences go before attestations and names too. The host sends
/// all of them again.
void postpone_costly(std::span<Submission> submissions, bool is_fleet_returning) {
  for (Submission& one : submissions) {
    const bool is_costly = one.kind == Kind::ranging || one.kind == Kind::summary;
    const bool can_wait =
        is_fleet_returning && (one.kind == Kind::attestation || one.kind == Kind::name);
    if (is_costly || can_wait) one.stored = refuse(errc::authority_rate, "/sync");
  }
}

/// The statements that the writer has work with.
std::size_t load_of(std::span<const Submission> submissions) {
  return static_cast<std::size_t>(std::ranges::count_if(
      submissions, [](const Submission& one) { return one.stored.has_value(); }));
}

}  // namespace

/// Everything but `push` runs on the queue's thread.
class Server::Core {
 public:
  /// An open request.
  struct Call : Exchange {
    net::HttpRequest http;
    net::HttpReply reply;
    std::stop_token hurry;
    std::vector<Submission> submissions;
    std::size_t load = 0;  ///< Its share of `backlog_`.
    TickMillis deadline;
    std::optional<UnixMillis> collection;  ///< NewsReader::collection() when it began to wait.
    std::optional<std::stop_callback<std::function<void()>>> on_hurry;
  };

  using CallPointer = std::shared_ptr<Call>;

  struct Event {
    enum class Type { arrived, stored, hurried, changed, tick };
    Type type = Type::tick;
    CallPointer call = nullptr;
  };

  explicit Core(Authority& authority) : authority_(authority), news_(authority) {
    authority_.on_change([this] { push({Event::Type::changed}); });
  }

  void push(Event event) { events_->push(std::move(event)); }

  void stop() {
    authority_.on_change(nullptr);
    events_->close();
    ticks_.reset();
    while (!open_.empty()) {
      finish(open_.begin()->second,
             retry_later(Failure(errc::authority_busy, "/sync"), seconds(1)));
    }
  }

 private:
  using Calls = std::vector<CallPointer>;
  using CurrentGrants = Outcome<std::shared_ptr<const Grants>>;

  void process(const std::vector<Event>& events) {
    now_ = clock_.tick();
    grants_.reset();
    Calls due;
    for (const Event& event : events)
      take(event, due);
    while (!waiting_.empty() && waiting_.begin()->first <= now_)
      due.push_back(waiting_.extract(waiting_.begin()).value().second);
    if (due.empty() && waiting_.empty()) return;
    const Outcome<bool> has_changed = refresh();
    // After an error, the waiting hosts are sent away, so that they can try another replica.
    if (has_changed.value_or(true)) {
      for (const auto& [deadline, call] : std::exchange(waiting_, {}))
        due.push_back(call);
    }
    Outcome<void> state = has_changed ? Outcome<void>{} : std::unexpected(has_changed.error());
    for (std::size_t first = 0; first < due.size(); first += hosts_at_once)
      answer(std::span(due).subspan(first, std::min(hosts_at_once, due.size() - first)), state);
  }

  void take(const Event& event, Calls& due) {
    switch (event.type) {
      case Event::Type::arrived: return begin(event.call, due);
      case Event::Type::stored: return note_stored(event.call, due);
      case Event::Type::hurried:
        if (waiting_.erase({event.call->deadline, event.call}) != 0) due.push_back(event.call);
        return;
      case Event::Type::changed: refreshed_.reset(); return;
      case Event::Type::tick: return;
    }
  }

  /// One lookup serves all requests of a group.
  const CurrentGrants& grants() {
    if (!grants_) grants_ = authority_.grants().current();
    return *grants_;
  }

  Outcome<void> identify(Call& call) {
    DAYMARK_TRY(const auto current, grants());
    DAYMARK_TRY(call.caller, Door::admit_by(current.get(), call.http, Role::agent));
    return {};
  }

  static Outcome<void> parse(Call& call) {
    const net::HttpRequest http = std::move(call.http);
    if (http.body.size() > request_bytes_max) {
      return refuse(errc::authority_body_large, http.path,
                    fmt::format("limit {} bytes", request_bytes_max));
    }
    DAYMARK_TRY(call.request, about(parse_request(bytes_of(http.body)), "body"));
    return {};
  }

  [[nodiscard]] Millis penalty_of(const Caller& caller) {
    const auto first = open_.lower_bound({caller.grant, nullptr});
    std::size_t count = 0;
    // A credential for any GPU may be shared by many hosts.
    for (auto at = first; caller.chip && at != open_.end() && at->first == caller.grant; ++at)
      ++count;
    return count >= open_requests_max ? seconds(5) : authority_.door().wait_of(caller);
  }

  void begin(const CallPointer& call, Calls& due) {
    if (const Outcome<void> known = identify(*call); !known) return fail_with(call, known.error());
    if (const Millis wait = penalty_of(call->caller); wait.value > 0)
      return finish(call, retry_later(Failure(errc::authority_rate, "/sync"), wait));
    if (const Outcome<void> parsed = parse(*call); !parsed) return fail_with(call, parsed.error());
    open_.emplace(call->caller.grant, call);
    call->deadline = now_ + std::min(call->request.wait, wait_max);
    if (call->request.statements.empty()) return due.push_back(call);
    if (backlog_ > backlog_max)
      return finish(call, retry_later(Failure(errc::authority_busy, "/sync"), seconds(2)));
    call->submissions = submissions_of(call->request, call->caller);
    const bool is_returning = surge_.note(call->request, now_);
    if (is_returning || backlog_ > backlog_with_round_trips_max)
      postpone_costly(call->submissions, is_returning);
    call->load = load_of(call->submissions);
    backlog_ += call->load;
    authority_.statements().store_then(
        call->submissions, [events = events_, call] { events->push({Event::Type::stored, call}); });
  }

  void note_stored(const CallPointer& call, Calls& due) {
    backlog_ -= call->load;
    Outcome<std::vector<Verdict>> verdicts = verdicts_of(call->submissions);
    write_failures_.note(verdicts);
    if (!verdicts) return fail_with(call, verdicts.error());
    call->response.verdicts = *std::move(verdicts);
    due.push_back(call);
  }

  Outcome<bool> refresh() {
    if (refreshed_ && now_ - *refreshed_ < refresh_period) return false;
    DAYMARK_CHECK(authority_.catch_up());
    DAYMARK_TRY(const bool has_changed, news_.refresh());
    refreshed_ = now_;
    return has_changed;
  }

  /// Once `state` is an error, the store is not asked again for this group.
  void answer(std::span<const CallPointer> calls, Outcome<void>& state) {
    std::vector<Exchange*> exchanges;
    for (const CallPointer& call : calls)
      exchanges.push_back(call.get());
    if (state && !grants()) state = std::unexpected(grants().error());
    if (state) state = news_.read(exchanges);
    for (const CallPointer& call : calls)
      state ? answer_or_wait(call) : fail_with(call, state.error());
  }

  void answer_or_wait(const CallPointer& call) {
    if (!call->collection) call->collection = news_.collection();
    const bool has_news = !call->response.empty() || call->collection != news_.collection();
    if (!has_news && now_ < call->deadline && !call->hurry.stop_requested()) return wait(call);
    // The credential may have been revoked during the wait.
    if (!(*grants())->find(call->caller.grant))
      return fail_with(call, Failure(errc::authority_credential_unknown, "POST /sync"));
    finish(call, news_.response_to(*call));
  }

  void wait(const CallPointer& call) {
    waiting_.emplace(call->deadline, call);
    // `finish` breaks this cycle of references.
    if (!call->on_hurry)
      call->on_hurry.emplace(call->hurry, [this, call] { push({Event::Type::hurried, call}); });
    if (ticks_) return;
    ticks_.emplace(RetryPace{tick_period, tick_period}, [this] {
      push({Event::Type::tick});
      return false;
    });
  }

  void fail_with(const CallPointer& call, const Failure& failure) {
    finish(call, error_response(failure));
  }

  void finish(const CallPointer& call, net::HttpResponse response) {
    call->on_hurry.reset();
    call->response = {};
    authority_.count_response(response.status);
    call->reply(std::move(response));
    open_.erase({call->caller.grant, call});
  }

  /// The writer needs some seconds for this many, which is well within a host's timeout.
  static constexpr std::size_t backlog_max = 65'536;
  static constexpr std::size_t backlog_with_round_trips_max = 2048;

  Authority& authority_;
  NewsReader news_;
  TroubleLog write_failures_{"cannot store the hosts' statements: "};
  SystemClock clock_;  ///< Waits are in real time, also in a simulation.
  TickMillis now_;
  std::optional<TickMillis> refreshed_;
  std::optional<CurrentGrants> grants_;
  ReturnSurge surge_;
  std::size_t backlog_ = 0;                               ///< Statements that the writer has.
  std::set<std::pair<std::string, CallPointer>> open_;    ///< By credential.
  std::set<std::pair<TickMillis, CallPointer>> waiting_;  ///< Those of them without news.
  /// The writer may still hold it when the server has gone.
  std::shared_ptr<WorkQueue<Event>> events_ = std::make_shared<WorkQueue<Event>>(
      [this](const std::vector<Event>& events) { process(events); });
  std::optional<RetryLoop> ticks_;
};

Server::Server(Authority& authority) : core_(std::make_unique<Core>(authority)) {}

Server::~Server() {
  core_->stop();
}

void Server::start(net::HttpRequest request, net::HttpReply reply, std::stop_token hurry) {
  auto call = std::make_shared<Core::Call>();
  call->http = std::move(request);
  call->reply = std::move(reply);
  call->hurry = std::move(hurry);
  core_->push({Core::Event::Type::arrived, std::move(call)});
}

}  // namespace daymark::authority::sync
