// Sends the usage summaries of a machine's GPUs to the authority, while the fleet's owner has
// turned that on (CollectionSetting). SummaryFiles keeps one GPU's summaries up to date, a
// SummarySender delivers them, and UsageUpload runs the senders of all GPUs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/authority/protocol/sync_message.h"
#include "daymark/base/failure.h"
#include "daymark/crypto/series_seal.h"
#include "daymark/governor/client.h"
#include "daymark/node/node_chip.h"
#include "daymark/usage/billing/collection.h"
#include "daymark/usage/billing/summary.h"

namespace daymark::node {

// The daily summaries of one GPU on its host, each in a file that is named after its date. They are
// kept so that a day can be sent again exactly as it was signed.

struct SummarySources {
  std::string directory;
  std::string records;  ///< The GPU's file of records.
  std::string labels;
};

/// How far SummaryFiles::extend goes.
struct SummaryGoal {
  ChipId chip;
  bool whole_hours = true;  ///< These are as in billing::SummaryInput.
  std::optional<UnixMillis> closed_until = {};
};

class SummaryFiles {
 public:
  struct Extension {
    std::vector<billing::Day> days;  ///< Those that have changed.
    UnixMillis until;
    bool has_more = false;       ///< One call reads about a week of records, and there are more.
    Outcome<void> written = {};  ///< If it is an error, the days after `days` are left for later.
  };

  explicit SummaryFiles(SummarySources sources) : sources_(std::move(sources)) {}

  [[nodiscard]] std::string path_of(std::string_view name) const {
    return sources_.directory + "/" + std::string(name);
  }

  [[nodiscard]] std::set<billing::Day> days() const;

  /// Errors: those of read_file and billing::parse_summary.
  [[nodiscard]] Outcome<billing::Summary> read(billing::Day day) const;

  /// Adds the records that follow the latest intact summary among `days`. Errors, after
  /// which no day has changed: those of reading the records and their labels.
  [[nodiscard]] Outcome<Extension> extend(const std::set<billing::Day>& days,
                                          const SummaryGoal& goal) const;

 private:
  [[nodiscard]] std::string path_of(billing::Day day) const;

  SummarySources sources_;
};

/// The input to the sender after each of the agent's rounds.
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

/// This machine's copy of the owner's setting for the collection of usage (billing/collection.h).
/// Not thread-safe.
class CollectionSetting {
 public:
  /// A missing or damaged file counts as no setting.
  explicit CollectionSetting(std::string file);

  /// The key to encrypt labels to, or nothing if collection is off.
  [[nodiscard]] const std::optional<crypto::ExchangePublicKey>& reader() const {
    return accepted_.reader;
  }

  /// `announced` is the issue time of the authority's setting. A newer one is fetched, and accepted
  /// if the owner in the charter of `governor` has signed it. If it is older, the authority gets
  /// this one. `governor` is null while no GPU is enrolled. Errors, of which only those of the
  /// connection and the disk cause another attempt: those of the clients,
  /// billing::verify_collection and write_file.
  [[nodiscard]] Outcome<void> follow(UnixMillis announced, const authority::AuthorityClient& server,
                                     governor::Client* governor);

 private:
  [[nodiscard]] Outcome<void> fetch(const authority::AuthorityClient& server, ByteView charter);
  [[nodiscard]] Outcome<void> offer(const authority::AuthorityClient& server) const;

  std::string file_;
  std::vector<Byte> message_;
  billing::Collection accepted_;
  /// The announcement and the charter that led to `refusal_`.
  std::optional<std::pair<UnixMillis, std::vector<Byte>>> refused_;
  Outcome<void> refusal_;
};

/// Only the agents' thread may use it.
class UsageUpload {
 public:
  /// `peers` must have a sync client. Its objects and the GPUs must outlive this object.
  UsageUpload(const installation::Directory& directory,
              std::span<const std::unique_ptr<NodeChip>> chips, const NodePeers& peers);

  /// Call it within each round, after the agents. `is_urgent` is as in SenderRound. It logs its
  /// problems, and returns whether it needs another round at once.
  [[nodiscard]] bool step(bool is_urgent);

 private:
  struct Gpu {
    NodeChip& chip;
    SummarySender sender;
    agent::Teller problems;
  };

  NodePeers peers_;
  CollectionSetting setting_;
  agent::Teller problems_{"usage"};
  std::optional<crypto::SeriesSealer> sealer_;
  std::vector<Gpu> gpus_;
};

}  // namespace daymark::node
