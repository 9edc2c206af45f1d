// Requests cosignatures from all witnesses and mirrors at once, so that one that hangs does not
// delay the others.
#pragma once

#include <condition_variable>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/mutex.h"
#include "daymark/base/units.h"
#include "daymark/net/errors.h"
#include "daymark/net/witness_client.h"

namespace daymark::authority {

/// A peer's response to a checkpoint.
struct PeerAnswer {
  Outcome<std::string> cosigned = refuse(errc::net_timeout, "");
  std::string head;  ///< the checkpoint that it serves, where it claims to be ahead of the log
};

/// Each peer has a thread, and each server has at most one request under way. A peer that answers
/// late is then asked for the newest checkpoint, so it catches up. One round at a time.
class CosignatureRounds {
 public:
  /// Called from the peer's thread.
  using Ask =
      std::function<PeerAnswer(const net::WitnessPeer& peer, const std::string& checkpoint)>;
  /// In the order of the peers; none for a peer that has not answered.
  using Answers = std::vector<std::optional<PeerAnswer>>;

  struct Patience {
    Millis for_quorum = seconds(10);
    /// For the rest once the quorum is filled, and for peers that were late the last time.
    Millis for_others = seconds(1);
  };

  CosignatureRounds(Ask ask, Patience patience) : ask_(std::move(ask)), patience_(patience) {}

  CosignatureRounds(const CosignatureRounds&) = delete;
  CosignatureRounds& operator=(const CosignatureRounds&) = delete;
  CosignatureRounds(CosignatureRounds&&) = delete;
  CosignatureRounds& operator=(CosignatureRounds&&) = delete;

  /// Waits for the requests that are under way.
  ~CosignatureRounds();

  [[nodiscard]] Answers gather(const std::vector<net::WitnessPeer>& peers,
                               const std::string& checkpoint,
                               const std::function<bool(const Answers&)>& fills_quorum);

 private:
  struct Line {
    net::WitnessPeer peer;
    std::uint64_t wanted = 0;  ///< the round that it is to answer
    std::uint64_t answered = 0;
    PeerAnswer answer;
    bool is_late = false;  ///< it missed a round, and has not cosigned since
    std::jthread thread;
  };

  void serve(Line& line);
  [[nodiscard]] Answers answers_of(const std::vector<Line*>& lines) const DAYMARK_REQUIRES(mutex_);

  Ask ask_;
  Patience patience_;
  Mutex mutex_;
  std::condition_variable changed_;
  std::uint64_t round_ DAYMARK_GUARDED_BY(mutex_) = 0;
  std::string checkpoint_ DAYMARK_GUARDED_BY(mutex_);
  bool stopping_ DAYMARK_GUARDED_BY(mutex_) = false;
  /// By URL. One server may be both a witness and a mirror. Two requests at once would both name
  /// the size that it last cosigned, and the second would be refused.
  std::map<std::string, Mutex> servers_ DAYMARK_GUARDED_BY(mutex_);
  /// By URL and key.
  std::map<std::pair<std::string, std::string>, Line> lines_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
