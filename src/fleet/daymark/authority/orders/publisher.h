// Makes an order public: durable in the log, in the tree, cosigned, proven.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/orders/cosignature_rounds.h"
#include "daymark/authority/storage/records.h"
#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/net/witness_client.h"
#include "daymark/order/charter.h"
#include "daymark/tlog/log_store.h"

namespace daymark::authority {

/// Asks one witness or mirror for its cosignature; net::request_cosignature, or a test's own.
using AskWitness = std::function<Outcome<std::string>(const net::WitnessPeer& witness,
                                                      const net::CosignatureRequest& request)>;

/// The newest checkpoint of our log that a mirror serves; asked for only where a peer says that it
/// cosigned a larger tree than ours.
using FetchHead = std::function<Outcome<std::string>(const net::WitnessPeer& mirror)>;

/// A cosignature whose time is further than this from our own clock is left out where it can be.
inline constexpr Millis clock_tolerance = minutes(5);

/// How a publisher reaches witnesses and mirrors.
struct PeerAccess {
  AskWitness ask;
  FetchHead fetch_head;    ///< may be empty: then only the peer's word is known
  Clock* clock = nullptr;  ///< that peers' clocks are held against; none: against nothing
  /// Whether all peers are asked at once; `ask` and `fetch_head` then run on several threads.
  bool is_concurrent = false;
};

/// URLs of a policy's witnesses or mirrors, each once; none where it is no policy.
[[nodiscard]] std::vector<std::string> urls_of(std::string_view policy);

/// How long the last publication took, by step: for benchmarks and metrics.
struct PublishTimes {
  std::int64_t append_us = 0;
  std::int64_t sign_us = 0;
  std::int64_t cosign_us = 0;
};

/// Owns the log. A head that somebody cosigned is kept in the records, apart from the log's folder:
/// where the folder turns out to be older, the log signs nothing more. Not thread-safe; `resource`
/// alone may be called beside everything else.
class Publisher {
 public:
  /// `records` outlives the publisher.
  Publisher(tlog::LogStore log, PeerAccess peers, Records& records)
      : log_(std::move(log)), peers_(std::move(peers)), records_(records) {}

  /// Without a log, as on a replica that does not lead: whatever would extend the log is refused
  /// with errc::authority_not_leader, and `log`, `resource` and `prove` must not be called.
  Publisher(PeerAccess peers, Records& records) : peers_(std::move(peers)), records_(records) {}

  /// `mutex` is held by whoever calls. It is released while concurrent peers are waited for, so
  /// that others may read meanwhile; they must not extend the log.
  void wait_outside(std::mutex& mutex) { held_ = &mutex; }

  /// Takes another log, or none, and forgets all that it knew of the one before.
  void replace_log(std::optional<tlog::LogStore> log);

  [[nodiscard]] bool has_log() const { return log_.has_value(); }

  /// Compares the log with the newest cosigned head in the records; the other functions do so
  /// before they change anything. Errors: errc::log_behind, errc::log_forked: the folder was
  /// restored from an older copy, and from now on the log does not open.
  [[nodiscard]] Outcome<void> check_cosigned_head();

  /// Index of `entry`, appended unless the log holds the same bytes already: neither a crash
  /// between the log and the database nor a witness that was down logs an order twice.
  /// Errors: those of check_cosigned_head and of LogStore::append.
  [[nodiscard]] Outcome<LeafIndex> append_once(ByteView entry);
  /// The same for distinct entries, with one write.
  [[nodiscard]] Outcome<std::vector<LeafIndex>> append_all_once(std::span<const ByteView> entries);

  /// Signs the newest head and gathers every cosignature that the charter's policies name. A
  /// witness that is down is left out; whether the rest fill the quorum is judged by whoever
  /// proves. So is one whose clock is off (clock_tolerance), where no quorum of witnesses or
  /// mirrors needs it: the logged time is the others' (PROTOCOL §2.6). A head with a cosignature is
  /// in the records when it returns.
  /// Errors: those of check_cosigned_head, also where a mirror serves such a head.
  [[nodiscard]] Outcome<std::string> cosigned_checkpoint(const order::Charter& charter);

  /// Offers a checkpoint that was already published to the charter's peers at this URL, to learn
  /// whether they still refuse. Their cosignatures are not used. Safe beside everything else.
  void ask_again(const order::Charter& charter, const std::string& url,
                 const std::string& checkpoint);

  /// The newest head of this log with a cosignature; empty where there is none.
  [[nodiscard]] Outcome<std::string> cosigned_head() const;

  /// A head that a mirror serves. Errors: errc::log_behind, errc::log_forked where the log's own
  /// key signed it and this folder does not have it: from then on check_cosigned_head says so.
  [[nodiscard]] Outcome<void> hear_head(const std::string& head);

  /// errc::net_witness_ahead, where a peer said in the last round that it cosigned a larger tree of
  /// this log. One peer alone could lie, so it is no more than the likely reason for a quorum that
  /// is not met.
  [[nodiscard]] const std::optional<Failure>& ahead() const { return ahead_; }

  /// A tlog-proof of one entry under `checkpoint`. Errors: errc::tlog_index.
  [[nodiscard]] Outcome<std::string> prove(LeafIndex index, const std::string& checkpoint) const;

  /// Static files of the log.
  [[nodiscard]] Outcome<std::vector<Byte>> resource(const std::string& path) const {
    return log_->resource(path);
  }

  [[nodiscard]] const tlog::LogStore& log() const { return *log_; }

  [[nodiscard]] const PublishTimes& times() const { return times_; }

 private:
  /// Safe beside everything else.
  [[nodiscard]] PeerAnswer ask(const net::WitnessPeer& peer, const std::string& checkpoint);
  [[nodiscard]] CosignatureRounds::Answers gather(const std::vector<net::WitnessPeer>& peers,
                                                  const std::string& checkpoint,
                                                  const order::Charter& charter);
  [[nodiscard]] std::string with_punctual(const std::vector<net::WitnessPeer>& peers,
                                          const std::string& checkpoint,
                                          const CosignatureRounds::Answers& answers) const;
  [[nodiscard]] bool is_punctual(const net::WitnessPeer& peer, const std::string& cosigned) const;
  [[nodiscard]] Outcome<void> keep(const std::string& cosigned);

  std::optional<tlog::LogStore> log_;
  PeerAccess peers_;
  Records& records_;
  bool checked_ = false;  ///< whether the records' head was compared
  std::optional<Failure> ahead_;
  std::optional<Failure> behind_;      ///< a proven newer head than this folder has
  std::map<Digest, LeafIndex> known_;  ///< by leaf hash: the entries before `indexed_`
  TreeSize indexed_;
  PublishTimes times_;
  std::mutex* held_ = nullptr;
  std::uint64_t logs_taken_ = 0;  ///< by replace_log
  /// Also guards the log's tree against the peers' threads. `log_` is not annotated, because the
  /// publisher's caller, which is its only writer, reads it without this mutex.
  std::unique_ptr<Mutex> tree_mutex_ = std::make_unique<Mutex>();
  /// The size that each peer cosigned last, by URL.
  std::map<std::string, TreeSize> cosigned_ DAYMARK_GUARDED_BY(*tree_mutex_);
  std::unique_ptr<CosignatureRounds> rounds_;  ///< last: its threads use the rest
};

}  // namespace daymark::authority
