#include "daymark/authority/health/peer_watch.h"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/log.h"
#include "daymark/base/text.h"
#include "daymark/crypto/ports.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/retry.h"
#include "daymark/net/url.h"

namespace daymark::authority {

namespace {

/// A peer that is down or ahead of the log is reported in other ways.
bool is_peer_refusal(const Failure& failure) {
  const Errc code = failure.error.code;
  return code != errc::net_unreachable && code != errc::net_timeout && code != errc::net_closed &&
         code != errc::net_witness_ahead;
}

}  // namespace

void PeerWatch::wait_for_turn(const std::string& url, Millis interval) {
  MutexLock lock(mutex_);
  const TickMillis now = clock_.tick();
  const TickMillis turn = std::max(now, next_turns_[url]);
  next_turns_[url] = turn + interval;
  lock.unlock();
  std::this_thread::sleep_for(std::chrono::milliseconds((turn - now).value));
}

Outcome<std::string> PeerWatch::request_cosignature(const std::string& url,
                                                    const net::WitnessPeer& peer,
                                                    net::CosignatureRequest request,
                                                    Millis interval) {
  const std::optional<net::PeerFailure> last = refusals_.failure_of(url);
  if (last && clock_.tick() < last->retry_at) return std::unexpected(last->why);
  wait_for_turn(url, interval);
  Millis asked_wait;
  request.on_refusal = [&](const net::HttpResponse& response) {
    asked_wait = net::retry_after(response, clock_.now()).value_or(Millis{});
  };
  Outcome<std::string> out = net::request_cosignature(peer, request);
  if (out) {
    if (refusals_.note_success(url)) write_log(LogLevel::info, "authority", url + " cosigns again");
  } else if (is_peer_refusal(out.error()) &&
             refusals_.note_failure(url, out.error(), clock_.tick() + asked_wait)) {
    write_log(LogLevel::warning, "authority", sanitise(describe(out.error())));
  }
  return out;
}

Outcome<std::string> fetch_peer_head(const std::string& peer_url, const std::string& origin,
                                     const net::HttpLimits& limits) {
  constexpr std::size_t short_id_digits = 16;
  const std::string hash = to_hex(crypto::sha256(bytes_of(origin)));
  std::string url = net::join_url(peer_url, hash + "/checkpoint");
  DAYMARK_TRY(net::HttpResponse answer, net::http_get(url, limits));
  if (answer.status == 404) {
    url =
        net::join_url(peer_url, fmt::format("log/{}/checkpoint", hash.substr(0, short_id_digits)));
    DAYMARK_TRY(answer, net::http_get(url, limits));
  }
  return net::body_of(std::move(answer), url);
}

}  // namespace daymark::authority
