#include "daymark/authority/client/sync_client.h"

#include <charconv>

#include "daymark/base/hex.h"
#include "daymark/base/log.h"
#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/retry.h"

namespace daymark::authority::sync {

namespace {

/// After an outage, every host is back within this time.
constexpr Millis longest_retry_pause = seconds(20);

/// After this time, a wait that was shortened for a proxy is tried at its full length again.
constexpr Millis shortened_wait_life = days(1);

/// Whether something between the two ends may have given up on a request that was waiting for news.
bool looks_cut(const Outcome<net::HttpResponse>& http, Millis wait, Millis took) {
  const bool has_ended =
      http ? net::is_gateway_error(http->status) : http.error().error.code == errc::net_closed;
  return has_ended && took >= seconds(1) && took < wait;
}

UnixMillis collection_in(const net::HttpResponse& response) {
  const std::string_view text = net::header_of(response.headers, collection_header);
  UnixMillis out;
  std::from_chars(text.data(), text.data() + text.size(), out.value);
  return out;
}

}  // namespace

Millis retry_pause(unsigned failures, Millis longest, std::string_view retry_after, UnixMillis now,
                   Random& random) {
  const std::int64_t limit = net::backoff(failures, longest).value;
  const std::int64_t share = get_big_endian<std::uint16_t>(random.draw<2>());
  const Millis asked = net::parse_retry_after(retry_after, now).value_or(Millis{});
  return asked + Millis{limit - limit * 3 / 4 * share / UINT16_MAX};
}

Client::Client(const AuthorityClient& authority, ClientOptions options, Clock& clock,
               Random& random)
    : authority_(authority),
      direct_(authority.keeping_connection()),
      options_{std::min(options.wait, wait_max), std::move(options.on_news)},
      clock_(clock),
      random_(random),
      mailbox_(options_.wait),
      thread_(std::bind_front(&Client::run, this)) {}

bool Client::enter_round() const {
  is_in_round_ = true;
  return !uses_older_routes_;
}

template <class T>
Outcome<T> Client::outcome_of(Result<T> result) const {
  DAYMARK_CHECK(state_);
  if (!result) return std::unexpected(Failure(result.error(), authority_.url()));
  return about(std::move(result), {});
}

Outcome<std::vector<governor::OrderParts>> Client::feed(const ChipId& chip, std::uint64_t fleet_seq,
                                                        std::uint64_t own_seq) const {
  return authority_.feed(chip, fleet_seq, own_seq);
}

Outcome<std::vector<governor::OrderParts>> Client::orders_for(const ChipId& chip,
                                                              const Digest& charter) const {
  if (const MutexLock lock(mutex_); enter_round())
    return outcome_of(mailbox_.orders_for(chip, charter));
  auto out = authority_.orders_for(chip, charter);
  if (out || out.error().error.code == errc::authority_refused) return out;
  // Syncing backs off during an outage, and notices if the authority returns upgraded.
  const MutexLock lock(mutex_);
  uses_older_routes_ = false;
  changed_.notify_all();
  return out;
}

Outcome<std::vector<AppealParts>> Client::appeals(const Digest& order) const {
  if (const MutexLock lock(mutex_); enter_round()) return mailbox_.appeals(order);
  return authority_.appeals(order);
}

/// An outage is no error here, because the agent would then not queue its request.
Outcome<std::optional<governor::LeafParts>> Client::leaf(const ChipId& chip) const {
  if (const MutexLock lock(mutex_); enter_round())
    return about(mailbox_.leaf(chip), authority_.url());
  return authority_.leaf(chip);
}

Outcome<void> Client::post_renewal(ByteView request) const {
  if (const MutexLock lock(mutex_); enter_round())
    return outcome_of(mailbox_.post_renewal(request));
  return authority_.post_renewal(request);
}

Outcome<void> Client::post_receipt(ByteView receipt) const {
  if (const MutexLock lock(mutex_); enter_round()) {
    const Result<void> stored = mailbox_.post_receipt(receipt);
    return stored ? Outcome<void>{} : outcome_of(stored);
  }
  return authority_.post_receipt(receipt);
}

Outcome<std::string> Client::post_attestation(ByteView attestation) const {
  const UnixMillis now = clock_.now();
  if (const MutexLock lock(mutex_); enter_round()) {
    DAYMARK_TRY(const bool agrees, outcome_of(mailbox_.post_attestation(attestation, now)));
    return agrees ? R"({"consistent":true})" : R"({"consistent":false})";
  }
  return authority_.post_attestation(attestation);
}

Outcome<void> Client::post_ranging(const ChipId& chip,
                                   const std::vector<std::vector<Byte>>& receipts) const {
  if (const MutexLock lock(mutex_); enter_round()) {
    return outcome_of(mailbox_.post_ranging(chip, cbor::print_byte_strings(receipts)));
  }
  return authority_.post_ranging(chip, receipts);
}

void Client::set_name(const ChipId& chip, std::string_view label) {
  if (const MutexLock lock(mutex_); enter_round()) mailbox_.set_name(chip, label);
}

std::optional<Verdict> Client::post_summary(const ChipId& chip, ByteView summary) {
  const MutexLock lock(mutex_);
  return enter_round() ? mailbox_.post_summary(chip, summary) : std::nullopt;
}

std::optional<UnixMillis> Client::collection() const {
  const MutexLock lock(mutex_);
  return uses_older_routes_ ? std::nullopt : collection_;
}

Outcome<std::optional<Tag>> Client::awaited_enrolment(const ChipId& chip) {
  const MutexLock lock(mutex_);
  if (!enter_round()) return std::nullopt;
  return outcome_of<std::optional<Tag>>(mailbox_.awaited_enrolment(chip));
}

std::optional<std::vector<Byte>> Client::helpers() const {
  const MutexLock lock(mutex_);
  return uses_older_routes_ ? std::nullopt : std::optional(mailbox_.helpers());
}

Outcome<void> Client::state() const {
  const MutexLock lock(mutex_);
  return state_;
}

void Client::end_round(Millis patience) {
  direct_.close_connection();
  const UnixMillis now = clock_.now();
  MutexLock lock(mutex_);
  mailbox_.end_round(now);
  is_in_round_ = false;
  const std::uint64_t round = ++rounds_ended_;
  changed_.notify_all();
  if (!mailbox_.has_changes()) return;
  hurry_.request_stop();
  changed_.wait_for(lock, std::chrono::milliseconds(patience.value),
                    [&]() DAYMARK_REQUIRES(mutex_) {
                      return rounds_answered_ >= round || !state_ || uses_older_routes_;
                    });
}

std::uint64_t Client::flush(const std::stop_token& stop) {
  MutexLock lock(mutex_);
  const std::uint64_t request = ++flushes_requested_;
  hurry_.request_stop();
  changed_.notify_all();
  changed_.wait(lock, stop, [&]() DAYMARK_REQUIRES(mutex_) {
    return flushes_done_ >= request || uses_older_routes_;
  });
  return news_count_;
}

void Client::run(const std::stop_token& stop) {
  net::HttpConnection connection(authority_.access(), stop);
  MutexLock lock(mutex_);
  // Rounds may follow one another without a gap, so one that has ended is reason enough to send.
  const auto is_due = [this]() DAYMARK_REQUIRES(mutex_) {
    return !is_in_round_ || (rounds_ended_ > rounds_answered_ && mailbox_.has_changes());
  };
  while (changed_.wait(lock, stop, is_due) && !stop.stop_requested()) {
    const Millis pause = exchange(connection);
    changed_.notify_all();
    if (uses_older_routes_) poll_older_routes(stop);
    if (pause.value <= 0) continue;
    changed_.wait_for(lock, stop, std::chrono::milliseconds(pause.value),
                      [this]() DAYMARK_REQUIRES(mutex_) {
                        return flushes_requested_ > flushes_done_ ||
                               (state_ && !is_in_round_ && mailbox_.has_changes());
                      });
  }
}

Millis Client::next_wait() {
  if (mailbox_.has_changes() || cut_after_) return {};
  const bool is_shortened = shortened_until_ && clock_.tick() < *shortened_until_;
  return is_shortened ? shortened_wait_ : options_.wait;
}

/// Returns true if the request should be repeated at once. If that succeeds, the authority never
/// went away. If it happens twice after the same time, a proxy has a timeout that later requests
/// must stay below.
bool Client::note_cut(const Outcome<net::HttpResponse>& http, Millis wait, Millis took) {
  const std::optional<Millis> before = std::exchange(cut_after_, std::nullopt);
  if (looks_cut(http, wait, took)) {
    cut_after_ = took;
    return true;
  }
  if (!http || http->status != 200) return false;
  if (!before) {
    if (wait == options_.wait && took >= wait) shortened_wait_ = {};
    return false;
  }
  const Millis earlier = std::exchange(shortened_wait_, Millis{before->value * 4 / 5});
  shortened_until_.reset();
  if (std::abs((earlier - shortened_wait_).value) > shortened_wait_.value / 10) return false;
  shortened_until_ = clock_.tick() + shortened_wait_life;
  write_log(LogLevel::info, "host",
            "a proxy ended an idle request, so requests now wait for at most " +
                to_words(std::max(shortened_wait_, seconds(1))));
  return false;
}

/// Sends one request, and returns the pause before the next.
Millis Client::exchange(net::HttpConnection& connection) {
  const std::uint64_t round = rounds_ended_;
  const std::uint64_t flushes = flushes_requested_;
  const Millis wait = flushes > flushes_done_ ? Millis{} : next_wait();
  Request request = mailbox_.next_request();
  request.wait = wait;
  hurry_ = wait.value > 0 ? std::stop_source() : std::stop_source(std::nostopstate);
  const std::stop_token hurry = hurry_.get_token();
  // After an outage, thousands of handshakes queue up. One that is given up must be done again.
  const Millis connect_timeout = seconds(state_ ? 10 : 40);
  mutex_.unlock();
  const TickMillis sent = clock_.tick();
  const Outcome<net::HttpResponse> http =
      connection.send({"POST",
                       authority_.url() + "/sync",
                       {text_of(print_request(request)), "application/cbor"},
                       {.connect_timeout = connect_timeout, .answer_timeout = wait + seconds(30)},
                       hurry});
  Outcome<Response> response = response_in(http, request);
  // A new connection lets a load balancer choose another replica. A server that is only busy
  // would be made busier by the handshake.
  const std::string_view retry_after = http ? net::header_of(http->headers, "Retry-After") : "";
  if (!response && retry_after.empty()) connection.close();
  const UnixMillis now = clock_.now();
  const Millis took = clock_.tick() - sent;
  mutex_.lock();
  if (note_cut(http, wait, took)) return {};
  rounds_answered_ = round;
  flushes_done_ = flushes;
  if (response) {
    const UnixMillis collection = collection_in(*http);
    const bool has_setting_changed =
        std::exchange(collection_, collection).value_or(UnixMillis{}) != collection;
    const bool has_recovered = note_state({}) || has_setting_changed;
    const bool is_empty = response->empty();
    if (mailbox_.receive(request, *std::move(response), now) || has_recovered) ask_for_round();
    // A server that does not wait must not be asked without a pause.
    return is_empty ? std::min(wait, seconds(1)) - took : Millis{};
  }
  mailbox_.start_over();
  uses_older_routes_ = http && http->status == 404 && http->body.contains("authority_not_found");
  if (uses_older_routes_) return {};
  // A server that is back but busy says when to return, so the long pauses of an outage are over.
  if (!retry_after.empty() && !state_ && state_.error().error.code != errc::authority_refused)
    failures_ = 0;
  if (note_state(std::unexpected(response.error()))) ask_for_round();
  return retry_pause(failures_, std::clamp(options_.wait, seconds(1), longest_retry_pause),
                     retry_after, now, random_);
}

Outcome<Response> Client::response_in(const Outcome<net::HttpResponse>& http,
                                      const Request& request) const {
  if (!http) return std::unexpected(http.error());
  const std::string url = authority_.url() + "/sync";
  if (http->content_type.starts_with("text/html")) DAYMARK_CHECK(checked_body(*http, url));
  if (http->status != 200) return refuse(errc::authority_refused, url, error_sentence(http->body));
  DAYMARK_TRY(Response out, about(parse_response(bytes_of(http->body)), url));
  if (out.verdicts.size() != request.statements.size()) return refuse(errc::cbor_length, url);
  return out;
}

/// Returns whether the state has changed.
bool Client::note_state(Outcome<void> state) {
  const auto code_in = [](const Outcome<void>& one) {
    return one ? Errc{} : one.error().error.code;
  };
  failures_ = state ? 0 : failures_ + 1;
  const bool differs = code_in(state) != code_in(state_);
  state_ = std::move(state);
  return differs;
}

/// Leaves the requests to the agents for some minutes. They repeat all that is queued, except for
/// beacon receipts.
void Client::poll_older_routes(const std::stop_token& stop) {
  const Request queued = std::exchange(mailbox_, Mailbox(options_.wait)).next_request();
  (void)note_state({});
  mutex_.unlock();
  for (const Statement& one : queued.statements) {
    if (one.kind != Kind::ranging || stop.stop_requested()) continue;
    (void)authority_.post("/ranging/" + to_hex(one.chip.view()), one.body, "application/cbor");
  }
  mutex_.lock();
  ask_for_round();
  changed_.wait_for(mutex_, stop, std::chrono::minutes(10),
                    [this]() DAYMARK_REQUIRES(mutex_) { return !uses_older_routes_; });
  uses_older_routes_ = false;
  // An authority that keeps failing on the older routes must not cause a loop without pauses.
  changed_.wait_for(mutex_, stop, std::chrono::seconds(1), [] { return false; });
}

void Client::ask_for_round() {
  ++news_count_;
  is_in_round_ = true;
  mutex_.unlock();
  options_.on_news();
  mutex_.lock();
}

}  // namespace daymark::authority::sync
