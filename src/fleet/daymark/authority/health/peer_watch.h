// Queries witnesses and mirrors, and remembers their latest responses.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/http/peer_results.h"
#include "daymark/net/witness_client.h"

namespace daymark::authority {

/// Peers are named by their URL in the charter. Safe from several threads.
class PeerWatch {
 public:
  void note(const std::string& url, bool answers) {
    const MutexLock lock(mutex_);
    answers_[url] = answers;
  }

  /// Whether it responds and has not refused its last checkpoint. False if nobody has asked yet.
  [[nodiscard]] bool reachable(const std::string& url) const {
    if (refusal_of(url)) return false;
    const MutexLock lock(mutex_);
    const auto found = answers_.find(url);
    return found != answers_.end() && found->second;
  }

  /// Why it refused the last checkpoint that it answered for, if it did.
  [[nodiscard]] std::optional<Failure> refusal_of(const std::string& url) const {
    const std::optional<net::PeerFailure> last = refusals_.failure_of(url);
    return last ? std::optional(last->why) : std::nullopt;
  }

  /// Like net::request_cosignature, for the peer that the charter lists at `url`. It keeps and logs
  /// a refusal, and returns that again without a request for as long as Retry-After asks. It waits
  /// until `interval` has passed since the peer's previous request.
  [[nodiscard]] Outcome<std::string> request_cosignature(const std::string& url,
                                                         const net::WitnessPeer& peer,
                                                         net::CosignatureRequest request,
                                                         Millis interval);

 private:
  void wait_for_turn(const std::string& url, Millis interval);

  SystemClock clock_;  ///< Waits are in real time, also in a simulation.
  net::PeerResults refusals_;
  mutable Mutex mutex_;
  std::map<std::string, bool> answers_ DAYMARK_GUARDED_BY(mutex_);
  std::map<std::string, TickMillis> next_turns_ DAYMARK_GUARDED_BY(mutex_);
};

/// Fetches the newest checkpoint of a log that a peer has cosigned, from `<origin hash>/checkpoint`
/// (C2SP tlog-witness) or else from where mirrors of release 810b736 serve it. Nothing is verified.
/// Errors: those of net::http_get and net::body_of.
[[nodiscard]] Outcome<std::string> fetch_peer_head(const std::string& peer_url,
                                                   const std::string& origin,
                                                   const net::HttpLimits& limits = {});

}  // namespace daymark::authority
