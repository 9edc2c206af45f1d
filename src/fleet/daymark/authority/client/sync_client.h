// A host's one connection to the authority, which all its agents share.
//
//   sync::Client client(authority, {.on_news = start_round}, clock, random);
//   while (…) { for (Agent& agent : agents) agent.cycle(); client.end_round(seconds(2)); pause(); }
#pragma once

#include <condition_variable>
#include <thread>

#include "daymark/authority/client/client.h"
#include "daymark/authority/client/mailbox.h"
#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/net/http/http_connection.h"

namespace daymark::authority::sync {

struct ClientOptions {
  /// How long a request waits for news. It also limits the pause after a failure.
  Millis wait = wait_max;
  /// Asks for a round, from the client's thread. No further request is sent until a round ends.
  std::function<void()> on_news = [] {};
};

/// The pause after this many failures in a row. Its limit doubles from one second up to `longest`,
/// and it is drawn from the upper three quarters of that, so that hosts do not return together.
/// The time that a Retry-After header names, at most an hour, is added.
[[nodiscard]] Millis retry_pause(unsigned failures, Millis longest, std::string_view retry_after,
                                 UnixMillis now, Random& random);

/// The calls of ChipServices use a Mailbox and do not block. While the authority cannot be reached,
/// they still queue their statement, and return that failure. If the authority is of a release
/// without POST /sync, they call its older routes instead. Thread-safe.
class Client final : public ChipServices {
 public:
  /// The references must be thread-safe and outlive the client.
  Client(const AuthorityClient& authority, ClientOptions options, Clock& clock, Random& random);

  Outcome<std::vector<governor::OrderParts>> feed(const ChipId& chip, std::uint64_t fleet_seq,
                                                  std::uint64_t own_seq) const override;
  Outcome<std::vector<governor::OrderParts>> orders_for(const ChipId& chip,
                                                        const Digest& charter) const override;
  Outcome<std::vector<AppealParts>> appeals(const Digest& order) const override;
  Outcome<std::optional<governor::LeafParts>> leaf(const ChipId& chip) const override;
  Outcome<void> post_renewal(ByteView request) const override;
  /// Errors: also `still_queued`.
  Outcome<void> post_receipt(ByteView receipt) const override;
  Outcome<std::string> post_attestation(ByteView attestation) const override;
  Outcome<void> post_ranging(const ChipId& chip,
                             const std::vector<std::vector<Byte>>& receipts) const override;

  void set_name(const ChipId& chip, std::string_view label);
  /// As in Mailbox.
  [[nodiscard]] std::optional<Verdict> post_summary(const ChipId& chip, ByteView summary);
  /// The value of `collection_header` in the latest response, or 0 if it had none. It is empty
  /// before the first response, and if the older routes must be used.
  [[nodiscard]] std::optional<UnixMillis> collection() const;
  /// As in Mailbox. Both have no value if the older routes must be used.
  [[nodiscard]] Outcome<std::optional<Tag>> awaited_enrolment(const ChipId& chip);
  [[nodiscard]] std::optional<std::vector<Byte>> helpers() const;

  /// Sends what the round has queued, and waits for the response for at most `patience`.
  void end_round(Millis patience);

  /// Sends a request at once, even during a backoff, and waits for its result or until `stop`.
  /// Returns how often `on_news` has been called so far. Do not call it from within a round.
  std::uint64_t flush(const std::stop_token& stop);

  /// The failure of the latest request, if it failed.
  [[nodiscard]] Outcome<void> state() const;

  /// The authority's client for other routes. It keeps its connection until the round ends.
  [[nodiscard]] const AuthorityClient& direct() const { return direct_; }

 private:
  /// Returns false if the older routes must be used.
  [[nodiscard]] bool enter_round() const DAYMARK_REQUIRES(mutex_);
  template <class T>
  [[nodiscard]] Outcome<T> outcome_of(Result<T> result) const DAYMARK_REQUIRES(mutex_);

  void run(const std::stop_token& stop);
  [[nodiscard]] Millis next_wait() DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] bool note_cut(const Outcome<net::HttpResponse>& http, Millis wait, Millis took)
      DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] Millis exchange(net::HttpConnection& connection) DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] Outcome<Response> response_in(const Outcome<net::HttpResponse>& http,
                                              const Request& request) const;
  [[nodiscard]] bool note_state(Outcome<void> state) DAYMARK_REQUIRES(mutex_);
  void poll_older_routes(const std::stop_token& stop) DAYMARK_REQUIRES(mutex_);
  void ask_for_round() DAYMARK_REQUIRES(mutex_);

  const AuthorityClient& authority_;
  AuthorityClient direct_;
  ClientOptions options_;
  Clock& clock_;
  Random& random_;
  mutable Mutex mutex_;  ///< It is not held during I/O.
  mutable std::condition_variable_any changed_;
  mutable Mailbox mailbox_ DAYMARK_GUARDED_BY(mutex_);
  mutable bool is_in_round_ DAYMARK_GUARDED_BY(mutex_) = true;
  mutable bool uses_older_routes_ DAYMARK_GUARDED_BY(mutex_) = false;
  std::uint64_t rounds_ended_ DAYMARK_GUARDED_BY(mutex_) = 0;
  std::uint64_t rounds_answered_ DAYMARK_GUARDED_BY(mutex_) = 0;
  std::uint64_t flushes_requested_ DAYMARK_GUARDED_BY(mutex_) = 0;
  std::uint64_t flushes_done_ DAYMARK_GUARDED_BY(mutex_) = 0;
  std::uint64_t news_count_ DAYMARK_GUARDED_BY(mutex_) = 0;
  Outcome<void> state_ DAYMARK_GUARDED_BY(mutex_);
  std::optional<UnixMillis> collection_ DAYMARK_GUARDED_BY(mutex_);
  unsigned failures_ DAYMARK_GUARDED_BY(mutex_) = 0;
  /// How long the previous request had waited, if it seems to have been cut.
  std::optional<Millis> cut_after_ DAYMARK_GUARDED_BY(mutex_);
  Millis shortened_wait_ DAYMARK_GUARDED_BY(mutex_);
  std::optional<TickMillis> shortened_until_ DAYMARK_GUARDED_BY(mutex_);
  std::stop_source hurry_ DAYMARK_GUARDED_BY(mutex_);
  std::jthread thread_;
};

}  // namespace daymark::authority::sync
