// What the entries of a public log say about one fleet, judged one after another.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daymark/crypto/ports.h"
#include "daymark/monitor/alarm.h"
#include "daymark/monitor/lawful.h"
#include "daymark/order/charter.h"
#include "daymark/order/leaf.h"
#include "daymark/order/leaf_file.h"
#include "daymark/order/open_content.h"

namespace daymark::monitor {

/// Whom the monitor works for.
struct Following {
  std::vector<ChipId> chips;                     ///< none: only what binds the fleet is told
  std::optional<crypto::ExchangeSecretKey> key;  ///< opens what is sealed to its holder
  bool all_chips = false;                        ///< Follows every GPU, but not its enrolment.
  /// Optional. It is asked for an order that `key` does not open, which is the case after a party
  /// has replaced its key. The result must match the order's commitment.
  std::function<std::optional<order::OpenedContent>(const order::Order&)> disclose = {};
};

/// One entry of the verified log.
struct SeenEntry {
  LeafIndex index;
  ByteView bytes;
  LoggedSpan logged;
  std::string_view proof;  ///< may be empty: the monitor's own tree holds the entry
};

/// A batch of licences in the log.
struct SeenBatch {
  LeafIndex entry;
  Digest order{};
  Digest root{};
  std::uint64_t leaves = 0;
  Millis longest;              ///< of its licences, by the charter that it was made under
  UnixMillis notice_end = {};  ///< The latest time at which the notice for its terms can end.
};

/// A finding in the log. What it says is known to whom it was sealed.
struct SeenFinding {
  LeafIndex entry;
  std::optional<Errc> fault;   ///< why no denial may cite it
  std::optional<ChipId> chip;  ///< that it is about; none: the fleet, or it stays sealed
};

/// Holds charters, enrolments, batches and findings of one log. Not thread-safe.
class FleetView {
 public:
  /// `charter` is the fleet's first. Errors: those of parse_charter.
  [[nodiscard]] static Result<FleetView> open(std::vector<Byte> charter, Following following);

  /// A view of another log of the same fleet, for the same people. What one log tells of charters,
  /// keys and findings both know; batches stay with the enrolments of their own log.
  [[nodiscard]] static FleetView beside(const FleetView& other);

  /// Takes over the charter that an entry brings, if it is a lawful amendment that opens: orders
  /// under it may stand in another log. True where there is a new one. Judges nothing else.
  [[nodiscard]] bool learn(const SeenEntry& entry);

  /// Judges the next entry of the log.
  [[nodiscard]] std::vector<Alarm> take(const SeenEntry& entry);

  /// Judges a leaf that a chip received: it must belong to a batch in the log, to the newest one,
  /// and keep to the charter's longest licence; a denial must cite a finding that is on record and
  /// supports it. What an old leaf can't tell is told as missing. Errors: those of parse_leaf.
  [[nodiscard]] Result<std::vector<Alarm>> check_leaf(const order::LeafFile& file,
                                                      const std::string& subject) const;

  /// Whether a batch in this log has the leaf. Errors: those of tlog::root_from_path.
  [[nodiscard]] bool has_leaf(const order::LeafFile& file) const;

  /// The newest charter that the logs brought, and the monitor could open.
  [[nodiscard]] const order::Charter& charter() const;

  /// All charters that it knows, the newest first.
  [[nodiscard]] std::vector<const order::Charter*> charters() const;

  /// The highest revision that an order which was passed to `learn` is made under. The charters
  /// before it are certainly no longer in force.
  [[nodiscard]] std::uint32_t revision_in_use() const { return facts_->revision_in_use; }

  /// The newest lawful batch of licences in this log, or null.
  [[nodiscard]] const SeenBatch* newest_batch() const {
    return batches_.empty() ? nullptr : &batches_.back();
  }

  /// The newest such batch whose notice has certainly ended at `now`, or null.
  [[nodiscard]] const SeenBatch* newest_batch_in_effect(UnixMillis now) const;

  /// Key of a chip whose enrolment could be opened.
  [[nodiscard]] std::optional<crypto::PublicKey> key_of(const ChipId& chip) const;

  [[nodiscard]] std::uint64_t enrolled() const { return enrolments_.size(); }

 private:
  struct HeldCharter {
    std::vector<Byte> bytes;
    order::Charter charter;
  };

  struct Enrolment {
    UnixMillis issued;
  };

  /// What all logs of the fleet tell together.
  struct Facts {
    Following following;
    std::vector<std::unique_ptr<HeldCharter>> held;
    std::map<ChipId, crypto::PublicKey> keys;
    std::map<Digest, SeenFinding> findings;
    std::set<ChipId> released;
    bool released_sealed = false;  ///< a release did not open: it may be any chip's
    std::uint32_t revision_in_use = 0;
  };

  explicit FleetView(std::shared_ptr<Facts> facts) : facts_(std::move(facts)) {}

  [[nodiscard]] Result<bool> hold(std::vector<Byte> charter);
  [[nodiscard]] const order::Charter* charter_of(const order::Order& order) const;
  [[nodiscard]] std::vector<Alarm> take_appeal(const SeenEntry& entry) const;
  void take_finding(const SeenEntry& entry);
  [[nodiscard]] std::vector<Alarm> judge(const SeenEntry& entry, const order::SignedOrder& read);
  [[nodiscard]] Result<order::OpenedContent> opened(const order::Order& order) const;
  void remember(const SeenEntry& entry, const order::Order& order,
                const order::OpenedContent* opened);
  [[nodiscard]] std::optional<Alarm> name_targets(const AlarmOrder& about,
                                                  const order::Order& order,
                                                  const order::OpenedContent* opened) const;
  [[nodiscard]] std::optional<Alarm> check_batch(const AlarmOrder& about,
                                                 const order::Order& order) const;
  [[nodiscard]] std::optional<Alarm> check_denial(const order::Leaf& leaf,
                                                  const std::string& subject) const;
  [[nodiscard]] bool must_open(const order::Order& order, const order::Charter& charter) const;
  [[nodiscard]] std::vector<SeenBatch>::const_iterator batch_of(const order::LeafFile& file) const;

  std::shared_ptr<Facts> facts_;
  std::vector<Enrolment> enrolments_;
  std::vector<SeenBatch> batches_;
};

}  // namespace daymark::monitor
