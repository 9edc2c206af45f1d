// Takes orders in, makes them public, hands them out.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <set>
#include <string>

#include "daymark/authority/orders/due_orders.h"
#include "daymark/authority/orders/order_check.h"
#include "daymark/authority/orders/order_index.h"
#include "daymark/authority/orders/publisher.h"
#include "daymark/authority/orders/standing_restrictions.h"
#include "daymark/authority/protocol/feed.h"
#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/governor/client.h"

namespace daymark::authority {

class CarriedRestrictions;

/// An order as a chip is handed it, in bytes of its own.
struct HandedOrder {
  std::vector<Byte> envelope;
  std::string proof;
  Digest salt{};
  std::vector<Byte> content;
};

/// What an operator learns of an accepted order.
struct Acceptance {
  Digest hash{};
  order::OrderKind kind = order::OrderKind::enrol;
  std::optional<Publication> publication;  ///< none for a relief while the log is down
  /// Whether it follows the last order of its streams: chips with a first-edition image take no
  /// other.
  bool follows = true;
  bool is_restoration = false;
};

/// What a chip asks the feed: orders after these positions, at most `limit`.
struct FeedQuery {
  ChipId chip;
  std::uint64_t fleet_seq = 0;
  std::uint64_t own_seq = 0;
  std::size_t limit = SIZE_MAX;
};

struct FeedPage {
  std::vector<HandedOrder> orders;
  std::optional<FeedPosition> next;  ///< where the next page begins; none: there is no more
};

/// What one pass over the pending orders did.
struct PendingReport {
  struct Unpublished {
    Digest hash{};
    Failure why;
    bool hopeless = false;  ///< void, or its time is over: no later pass can publish it
  };

  std::size_t published = 0;
  std::vector<Unpublished> unpublished;  ///< oldest first

  /// Whether another pass may publish more.
  [[nodiscard]] bool worth_another() const {
    return !std::ranges::all_of(unpublished, &Unpublished::hopeless);
  }
};

/// Judges every order by the chip's own rules before it stores it, so that the log holds nothing
/// that no chip would take; what a chip takes, it judges again. One thread at a time may submit
/// or publish. If the records are thread-safe, others may read and load meanwhile.
class OrderDesk {
 public:
  /// All references outlive the desk.
  OrderDesk(Records& records, LeafArchive& archive, Publisher& publisher, Clock& clock,
            std::vector<Byte> charter);

  /// The charter in force now; amended by the orders that pass here.
  [[nodiscard]] const std::vector<Byte>& charter_bytes() const;

  [[nodiscard]] Result<order::Charter> charter() const {
    return order::parse_charter(charter_bytes());
  }

  [[nodiscard]] const CharterChain& charters() const { return charters_; }

  [[nodiscard]] const OrderHistory& history() const { return history_; }

  /// Takes over what the records hold, and judges it anew: call it once before the first order.
  [[nodiscard]] Outcome<void> load();

  /// The same for what other replicas have changed since (Records::binding_orders_since).
  [[nodiscard]] Outcome<void> load_since(std::int64_t changes);

  /// Accepts an order file with its signatures; idempotent. What is refused leaves no row. Errors:
  /// those of parse_order_file, check_lawful, check_charter and check_leaves;
  /// errc::authority_order_late, errc::authority_order_overtaken, errc::authority_amendment_waits,
  /// errc::authority_batch_unknown; errc::net_witness_ahead where the quorum is not met and a
  /// witness knows a longer log; errc::gov_charter_left where the order waited for witnesses until
  /// its charter was replaced.
  [[nodiscard]] Outcome<Acceptance> submit(ByteView file);

  /// Does what `submit` does for each of these enrolments of different chips, with one round of
  /// cosignatures and a few commits for all. The outer error applies to all of them.
  [[nodiscard]] Outcome<std::vector<Outcome<void>>> submit_enrolments(
      std::span<const ByteView> files);

  /// The earliest issue time of the enrolments that were logged since the last call. A chip that
  /// was transferred here counts as 0.
  [[nodiscard]] std::optional<UnixMillis> take_earliest_enrolment() {
    return std::exchange(earliest_enrolment_, {});
  }

  /// Checks that no other order has made this one pointless. Errors:
  /// errc::authority_order_overtaken, errc::authority_amendment_waits.
  [[nodiscard]] Outcome<void> check_not_overtaken(const ParsedFile& parsed);

  /// Publishes what is accepted but not public: after a crash, or when witnesses are back. One
  /// order that can't be published holds up no other. All are proven by one checkpoint, so that
  /// witnesses are asked once, however many orders wait. Errors: those of records and log.
  [[nodiscard]] Outcome<PendingReport> publish_pending();

  /// Takes over what another log of the fleet made public, with that log's proof (PROTOCOL §1.1).
  /// Idempotent. Errors: those of reopen and check_logged; errc::order_charter for an order under
  /// another fleet's charter, errc::authority_batch_unknown for licences: they stay with whoever
  /// issued them.
  [[nodiscard]] Outcome<void> adopt(const governor::OrderParts& logged);
  /// Adds a chip that another fleet transferred to this one, so that it is licensed here. Errors:
  /// as above, errc::order_kind_forbidden where the order is no transfer.
  [[nodiscard]] Outcome<ChipRecord> take_in(const governor::OrderParts& transfer,
                                            const order::Charter& former);

  /// What the chip needs whatever it took before (due_entries). What is not public yet binds
  /// nobody, but for resumes.
  [[nodiscard]] Outcome<std::vector<HandedOrder>> orders_for(const Holding& chip);

  /// The hashes of those orders, without reading the records.
  [[nodiscard]] std::vector<Digest> due_for(const Holding& chip, UnixMillis now) const;
  /// The order or finding with one of those hashes, or nothing if the records lack it.
  [[nodiscard]] Outcome<std::optional<HandedOrder>> handed_entry(const Digest& hash) const;
  /// Rises whenever a denial or an order that restricts, frees or amends is taken in.
  [[nodiscard]] std::uint64_t revision() const;

  /// Orders that follow the given positions, each stream in sequence, both together in the order of
  /// the log: for agents and chips of the first edition.
  [[nodiscard]] Outcome<std::vector<HandedOrder>> feed(const ChipId& chip, std::uint64_t fleet_seq,
                                                       std::uint64_t own_seq);
  [[nodiscard]] Outcome<FeedPage> feed_page(const FeedQuery& query);
  [[nodiscard]] Outcome<HandedOrder> handed(const StoredOrder& stored) const;

  /// Issue times of the latest public orders under the charter in force, for the fleet or for one
  /// chip apart.
  [[nodiscard]] order::IssueTimes issue_times(const std::optional<ChipId>& chip) const;
  /// The same with the suspensions and policies that have outlived earlier charters.
  [[nodiscard]] order::IssueTimes inherited_issue_times(const std::optional<ChipId>& chip) const;

  /// Reads the findings that were stored since the last call.
  [[nodiscard]] Outcome<void> refresh_denials() const;
  /// What restricts the fleet, or a chip together with the fleet (standing_restrictions). Denials
  /// are as of the last refresh_denials. Errors: those of the records.
  [[nodiscard]] Outcome<std::vector<LoggedRestriction>> restrictions_on(
      const std::optional<ChipId>& chip) const;
  /// The chips that an order, a denial or an enrolment has restricted at any time.
  [[nodiscard]] Outcome<std::set<ChipId>> restricted_chips() const;
  /// A finding about the chip or the fleet denies only if it was decided after this time.
  [[nodiscard]] UnixMillis findings_until(const std::optional<ChipId>& chip) const;
  [[nodiscard]] bool is_third_edition() const;

  [[nodiscard]] UnixMillis now() const { return clock_.now(); }

  /// An order under the charter in force has to be issued later to have an effect for certain; 0
  /// where there is none yet.
  [[nodiscard]] UnixMillis latest_issued() const;

 private:
  struct Placed;
  struct Enrolment;

  /// An accepted order on its way to publication.
  struct Entered {
    std::shared_ptr<const ParsedFile> parsed;
    HandedOrder order;
    const DatedCharter* charter = nullptr;
    LeafIndex index;
  };

  /// Gives a checkpoint that the witnesses of a charter were asked to cosign.
  using Checkpoints = std::function<Outcome<std::string>(const DatedCharter& charter)>;

  /// Since when an order binds, and its place in the log.
  struct Binding {
    LogPlace logged = unlogged;
    UnixMillis binds_at;
  };

  [[nodiscard]] Outcome<StoredOrder> accept(const ParsedFile& parsed);
  [[nodiscard]] Outcome<void> check(const ParsedFile& parsed, const order::Charter& charter);
  [[nodiscard]] Outcome<void> check_only_amendment();
  [[nodiscard]] Outcome<void> check_latest(const ParsedFile& parsed) const;
  [[nodiscard]] Outcome<void> store(const StoredOrder& stored, const ParsedFile& parsed,
                                    const order::Charter& charter);
  [[nodiscard]] Outcome<Acceptance> accepted(const ParsedFile& parsed,
                                             std::optional<Publication> publication);
  [[nodiscard]] Result<order::Charter> charter_of(const order::Order& order) const;
  [[nodiscard]] bool outlived_charter(const order::OrderFile& file, UnixMillis logged_at) const;
  [[nodiscard]] Outcome<std::vector<Placed>> open_part(const StreamPlace& after);
  [[nodiscard]] Outcome<Publication> publish(std::shared_ptr<const ParsedFile> parsed);
  [[nodiscard]] Outcome<std::string> newest_checkpoint(const DatedCharter& charter);
  [[nodiscard]] Outcome<Entered> enter(std::shared_ptr<const ParsedFile> parsed);
  [[nodiscard]] Outcome<Publication> publish_entered(Entered& entered,
                                                     const Checkpoints& checkpoints);
  [[nodiscard]] Outcome<void> check_in_time(const Entered& entered) const;
  [[nodiscard]] Outcome<Publication> prove(Entered& entered, const std::string& checkpoint) const;
  [[nodiscard]] Outcome<void> recall(const StoredOrder& stored);
  void remember(const ParsedFile& parsed, const Binding& binding);
  [[nodiscard]] Outcome<void> take_effect(const ParsedFile& parsed);
  [[nodiscard]] Outcome<void> record_publication(const ParsedFile& parsed,
                                                 const Publication& publication);
  [[nodiscard]] Outcome<Entered> prepare_entry(std::shared_ptr<const ParsedFile> parsed) const;
  [[nodiscard]] Outcome<void> gather_enrolment(ByteView file, std::size_t place,
                                               const CarriedRestrictions& carried,
                                               std::vector<Enrolment>& group);
  [[nodiscard]] Outcome<void> log_enrolments(std::span<Enrolment> group);
  [[nodiscard]] Outcome<void> record_enrolments(std::span<Enrolment> group);
  [[nodiscard]] Outcome<void> settle_streams(const ParsedFile& parsed, UnixMillis logged_at);
  [[nodiscard]] Outcome<void> give_up(const StoredOrder& stored);
  [[nodiscard]] Outcome<void> enrol(const ParsedFile& parsed);
  void note_enrolment(UnixMillis issued);
  [[nodiscard]] Outcome<ChipRecord> join(ChipRecord chip, UnixMillis issued = {});
  [[nodiscard]] Outcome<void> release(ByteView content);
  [[nodiscard]] Digest lineage_in_force() const;

  Records& records_;
  LeafArchive& archive_;
  Publisher& publisher_;
  Clock& clock_;
  CharterChain charters_;
  OrderHistory history_;
  std::optional<UnixMillis> earliest_enrolment_;
  mutable DenialIndex denials_;
  mutable Mutex index_mutex_;
  OrderIndex index_ DAYMARK_GUARDED_BY(index_mutex_);
  std::uint64_t revision_ DAYMARK_GUARDED_BY(index_mutex_) = 0;
};

}  // namespace daymark::authority
