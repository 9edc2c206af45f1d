// Keeps the summaries of one GPU up to date, and gets each of them to the authority.
#pragma once

#include <functional>
#include <map>

#include "daymark/authority/protocol/sync_message.h"
#include "daymark/crypto/series_seal.h"
#include "daymark/governor/client.h"
#include "daymark/node/summary_files.h"

namespace daymark::node {

/// What the sender is told after each of the agent's rounds.
struct SenderRound {
  ChipId chip;
  UnixMillis now;
  UnixMillis counted_until;  ///< The end of the latest record since the start, or 0.
  bool has_left = false;     ///< The GPU has been released.
  bool is_urgent = false;    ///< Whether to send all records at once, instead of every full hour.
  const crypto::SeriesSealer* sealer = nullptr;  ///< Not null.
};

/// Not thread-safe.
class SummarySender {
 public:
  /// As sync::Client::post_summary.
  using Post = std::function<std::optional<authority::sync::Verdict>(const ChipId&, ByteView)>;

  /// `governor` and `random` must outlive it.
  SummarySender(SummarySources sources, governor::Client& governor, Post post, Random& random)
      : files_(std::move(sources)), governor_(governor), post_(std::move(post)), random_(random) {}

  /// A new key for the labels makes it send all days again. Errors, after which it goes on with the
  /// rest: those of SummaryFiles and the governor, and the authority's refusal of a day.
  [[nodiscard]] Outcome<void> step(const SenderRound& round);

  /// Whether records are waiting that need another step at once.
  [[nodiscard]] bool has_more() const { return has_more_; }

 private:
  void load(const crypto::ExchangePublicKey& reader);
  [[nodiscard]] Outcome<void> summarise(const SenderRound& round);
  [[nodiscard]] Outcome<void> collect_verdicts(const SenderRound& round);
  [[nodiscard]] Outcome<void> send(billing::Day day, const SenderRound& round);
  [[nodiscard]] Outcome<void> save_progress();

  struct Posted {
    std::vector<Byte> upload;
    billing::Day previous = 0;
  };

  SummaryFiles files_;
  governor::Client& governor_;
  Post post_;
  Random& random_;
  std::optional<crypto::ExchangePublicKey> reader_;  ///< It is empty before the first step.
  std::set<billing::Day> days_;
  std::set<billing::Day> unsent_;
  std::map<billing::Day, Posted> posted_;
  std::set<billing::Day> resent_;  ///< Days that the authority lacked, and has not confirmed since.
  std::string progress_;           ///< The content of the file "sent".
  UnixMillis until_;
  UnixMillis refused_at_;
  Millis pause_;  ///< Nothing is sent for this long after `refused_at_`.
  bool has_more_ = true;
  bool has_sent_record_ = false;
  bool is_closed_ = false;
};

}  // namespace daymark::node
