// A burst is a session with a beacon that the governor's process runs on its own socket, so that no
// other process lies between a challenge and its answer.
//
// The process sends only the datagrams of ranging/packet.h, and only to the requested address. It
// ignores other senders. If asked to, it busy-polls for at most busy_longest, and every burst ends
// after burst_longest. Other clients are served meanwhile, because the burst has its own thread. It
// locks the core only for one tag (a microsecond), an opening or a welcome (a millisecond).
#pragma once

#include <optional>
#include <stop_token>
#include <thread>
#include <vector>

#include "daymark/agent/burst_message.h"
#include "daymark/base/mutex.h"
#include "daymark/governor/client.h"

namespace daymark::agent {

/// Runs one burst at a time. Only one thread may call `answer`.
class BurstDesk {
 public:
  /// `core` must outlive this object. Its open, accept and answer are called from the burst's
  /// thread. Its deliver is never called.
  explicit BurstDesk(GovernorPort& core) : core_(core) {}

  BurstDesk(const BurstDesk&) = delete;
  BurstDesk& operator=(const BurstDesk&) = delete;
  BurstDesk(BurstDesk&&) = delete;
  BurstDesk& operator=(BurstDesk&&) = delete;
  /// Stops a running burst within a tenth of a second.
  ~BurstDesk() = default;

  /// Responds to a request about a burst without blocking, or returns nothing if the request is for
  /// the core. The response may be errc::agent_burst_runs, errc::agent_burst_unknown or the error
  /// that ended a burst.
  [[nodiscard]] std::optional<std::vector<Byte>> answer(ByteView request);

 private:
  [[nodiscard]] std::vector<Byte> begin(BurstBegin request);
  [[nodiscard]] std::vector<Byte> outcome_of(std::uint32_t number);
  void run(const BurstBegin& request, std::stop_token stop);

  GovernorPort& core_;
  Mutex mutex_;
  std::optional<Outcome<std::vector<Byte>>> outcome_ DAYMARK_GUARDED_BY(mutex_);
  std::uint32_t number_ = 0;  ///< The number of the newest burst.
  std::jthread thread_;       ///< Declared last, so that it is joined first.
};

/// Has the governor behind `host` run a session, waits for it, and returns the receipt. Returns
/// nothing if the governor has no socket of its own (errc::gov_operation). Errors, with the address
/// as their subject: the error that ended the session; those of the transport; errc::net_timeout if
/// the host stops responding or `stop` is requested, in which case the session continues
/// unobserved.
[[nodiscard]] std::optional<Outcome<std::vector<Byte>>> ask_burst(const governor::Transport& host,
                                                                  const BeaconRoute& route,
                                                                  const RangingPatience& patience,
                                                                  const std::stop_token& stop = {});

}  // namespace daymark::agent
