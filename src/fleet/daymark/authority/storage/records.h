// What the authority remembers: an interface, so that another database can serve the same tests.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/base/units.h"
#include "daymark/order/order.h"

namespace daymark::authority {

/// Where an order became public: the facts of its first witnessed proof (PROTOCOL §2.5).
struct Publication {
  LeafIndex index;
  std::string proof;
  UnixMillis logged_at;
  UnixMillis binds_at;
};

/// Where an order stands among all that were logged. Logs of one fleet count apart, so time comes
/// first.
struct LogPlace {
  UnixMillis logged_at;
  LeafIndex index;
  friend constexpr auto operator<=>(const LogPlace&, const LogPlace&) = default;
};

/// Behind every entry: a relief binds before it is logged.
inline constexpr LogPlace unlogged{{std::numeric_limits<std::int64_t>::max()},
                                   {std::numeric_limits<std::uint64_t>::max()}};

/// One accepted order. `file` is the order file with its signatures.
struct StoredOrder {
  Digest hash{};
  order::OrderKind kind = order::OrderKind::enrol;
  std::vector<Byte> file;
  std::optional<Publication> publication;  ///< none: accepted, not public yet
  UnixMillis submitted = {};               ///< 0 where it was not kept
};

/// A page of a list that only grows at its end: what follows the first `after` items, at most
/// `limit` of them.
struct Page {
  std::uint64_t after = 0;
  std::uint64_t limit = 0;
};

/// A place of an order in a stream; no chip means the fleet stream.
struct StreamPlace {
  std::optional<ChipId> chip;
  std::uint64_t seq = 0;
};

/// A chip in custody. The slot is its place in every batch: the order of enrolment, from 0.
struct ChipRecord {
  ChipId chip;
  crypto::PublicKey key;
  std::uint64_t slot = 0;
  std::string model;
  std::string serial;
  bool released = false;
};

/// A chip in custody and the head of its own stream.
struct HeldChip {
  ChipRecord chip;
  order::StreamHead head;
};

/// How many there are of what an operator watches.
struct RecordCounts {
  std::uint64_t chips = 0;
  std::uint64_t chips_released = 0;
  std::uint64_t orders_pending = 0;
  std::array<std::uint64_t, order::order_kind_count + 1> orders{};  ///< by kind; the first unused

  friend bool operator==(const RecordCounts&, const RecordCounts&) = default;
};

/// The batch of a licence order: what looking for a leaf in the archive needs.
struct BatchPlace {
  Digest root{};
  std::uint64_t number = 0;  ///< rises from batch to batch
  std::uint64_t leaves = 0;
  std::uint64_t slots = 0;  ///< chips that were in custody when it was drafted
};

/// A batch whose order is accepted.
struct IssuedBatch {
  Digest order{};  ///< hash of the licence order
  BatchPlace place;
  bool is_public = false;
  UnixMillis logged_at = {};  ///< 0 if it is not public, or if the implementation omits the time
};

/// Asks for public batches of more than `slot` slots with numbers below `before`, newest first, at
/// most `limit`: those in which a chip's leaf may be.
struct BatchQuery {
  std::uint64_t slot = 0;
  std::uint64_t before = UINT64_MAX;
  std::uint64_t limit = 0;
};

/// An appeal that is public (PROTOCOL §2.7).
struct StoredAppeal {
  Digest hash{};
  Digest order{};  ///< the suspension
  std::vector<Byte> envelope;
  LeafIndex index;
  std::string proof;
  UnixMillis logged_at;
};

/// A finding that is public (PROTOCOL §4.3). `file` is the finding file with its signatures.
struct StoredFinding {
  Digest hash{};
  std::vector<Byte> file;
  LeafIndex index;
  std::string proof;
  UnixMillis logged_at;
};

enum class DocumentKind : int {
  receipt = 1,
  attestation = 2,
  ranging = 3,
  verdict = 4,
  admission = 5,  ///< of a chip that is not in custody yet
  helper = 6,     ///< of no chip; the subject is the key
  /// The id of the credential that brought a chip, or a helper whose key is the subject.
  host = 7,
  first_charter = 8,   ///< of no chip: the hash of the charter that the store was started with
  proposal = 9,        ///< of no chip; the subject is the order's hash
  decline = 10,        ///< of no chip; the subject is the declined item's ID and the party's name
  gpu_name = 11,       ///< "host/gpu0", as the GPU's host reported it
  denial = 12,         ///< the case for denying a GPU its licence (denial_cases.h)
  retirement = 13,     ///< of no chip; the subject is the ID of a credential that is to be revoked
  gate_opening = 14,   ///< the latest emergency opening of the gate on the GPU's host
  retained_leaf = 15,  ///< a leaf of a pruned batch; the subject is the batch's number
  pruned_until = 16,   ///< of no chip: the number of the last batch that pruning has dealt with
  retention = 17,      ///< of no chip: how many milliseconds licence batches are kept whole
  usage_tally = 18,    ///< what has been counted of a GPU's usage (metering/tally.h)
  usage_history = 19,  ///< of no chip: the fleet's usage over time (metering/history.h)
  geofence = 20,       ///< of no chip: a fact about a geofence (geofences.h)
  carried = 21,        ///< what the GPU's enrolment carried; the subject is its charter's hash
  /// In place of a chip, it has the start of a batch's root (forecast/batch_summary.h).
  batch_summary = 22,
  usage_summary = 23,     ///< a day of a GPU's usage (metering/summaries.h); the subject is the day
  usage_head = 24,        ///< the head of that summary alone
  usage_collection = 25,  ///< of no chip: the owner's setting for the collection of usage
  usage_commitment = 26,  ///< of no chip: an entry that may be logged; the subject is its hash
  wrapped_key = 27,       ///< of no chip: the encrypted usage key for the console
  gate_status = 28        ///< the name of the GateStatus that the GPU's host last reported
};

/// Something a chip or verifier sent, as received. `subject` tells several of one kind apart.
struct Document {
  DocumentKind kind = DocumentKind::receipt;
  ChipId chip;
  std::vector<Byte> subject;
  std::vector<Byte> body;
  UnixMillis received;
};

/// Selects the documents of a kind and a chip whose subjects are from `first` to `last` inclusive.
struct DocumentRange {
  DocumentKind kind = DocumentKind::receipt;
  ChipId chip;
  std::vector<Byte> first;
  std::vector<Byte> last;
  std::uint64_t limit = 0;
};

/// Selects the chips that have this serial number, or an ID from `first` to `second` inclusive.
struct ChipSearch {
  std::string serial;  ///< An empty one matches no chip.
  std::optional<std::pair<ChipId, ChipId>> ids;
  std::uint64_t limit = 0;
};

/// Every call is durable when it returns. Not thread-safe, unless the implementation says so.
/// Errors: errc::store_*.
class Records {
 public:
  virtual ~Records() = default;

  /// Adds an order that is new, with its places. Errors: errc::authority_stream_taken where a place
  /// is taken by another order.
  [[nodiscard]] virtual Outcome<void> add_order(const StoredOrder& order,
                                                std::span<const StreamPlace> places) = 0;
  /// Adds a licence order that is new; it has no place in a stream. Errors:
  /// errc::authority_stream_taken where another order has the number of the batch.
  [[nodiscard]] virtual Outcome<void> add_licence(const StoredOrder& order,
                                                  const BatchPlace& batch) = 0;
  /// Gives a known order the places that are still free.
  [[nodiscard]] virtual Outcome<void> put_places(const Digest& order,
                                                 std::span<const StreamPlace> places) = 0;
  /// Takes this place and all behind it out of a stream; the orders stay.
  [[nodiscard]] virtual Outcome<void> cut_stream(const StreamPlace& from) = 0;
  /// Keeps the first publication only.
  [[nodiscard]] virtual Outcome<void> publish_order(const Digest& hash,
                                                    const Publication& publication) = 0;
  [[nodiscard]] virtual Outcome<std::optional<StoredOrder>> order(const Digest& hash) = 0;
  /// All orders, oldest first.
  [[nodiscard]] virtual Outcome<std::vector<StoredOrder>> orders() = 0;
  /// A page of the same list. Costs no more than the page is long.
  [[nodiscard]] virtual Outcome<std::vector<StoredOrder>> orders_page(const Page& page) = 0;
  /// All but enrolments and licences, oldest first: few, however large the fleet is.
  [[nodiscard]] virtual Outcome<std::vector<StoredOrder>> binding_orders() = 0;

  /// Of them, at least those that were added or published after StoreProgress::changes stood at
  /// `changes`; all by default.
  [[nodiscard]] virtual Outcome<std::vector<StoredOrder>> binding_orders_since(
      std::int64_t changes) {
    (void)changes;
    return binding_orders();
  }

  /// Those without a publication, oldest first; costs no more than they are many.
  [[nodiscard]] virtual Outcome<std::vector<StoredOrder>> pending_orders() = 0;
  /// Orders of one stream after position `seq`, in sequence.
  [[nodiscard]] virtual Outcome<std::vector<StoredOrder>> stream_after(
      const StreamPlace& after) = 0;
  /// Head of the fleet stream or of a chip's.
  [[nodiscard]] virtual Outcome<order::StreamHead> head(const std::optional<ChipId>& chip) = 0;

  /// The batch with this root, if an order for it was accepted.
  [[nodiscard]] virtual Outcome<std::optional<IssuedBatch>> batch(const Digest& root) = 0;
  [[nodiscard]] virtual Outcome<std::vector<IssuedBatch>> batches(const BatchQuery& query) = 0;
  /// The highest number of a batch whose order was accepted; 0 where there is none.
  [[nodiscard]] virtual Outcome<std::uint64_t> last_batch_number() = 0;

  /// Keeps the first of a hash.
  [[nodiscard]] virtual Outcome<void> add_appeal(const StoredAppeal& appeal) = 0;
  /// Against one order, oldest first.
  [[nodiscard]] virtual Outcome<std::vector<StoredAppeal>> appeals(const Digest& order) = 0;

  /// Keeps the first of a hash.
  [[nodiscard]] virtual Outcome<void> add_finding(const StoredFinding& finding) = 0;
  [[nodiscard]] virtual Outcome<std::optional<StoredFinding>> finding(const Digest& hash) = 0;
  /// All findings, oldest first.
  [[nodiscard]] virtual Outcome<std::vector<StoredFinding>> findings_page(const Page& page) = 0;

  /// The newest head of a log that a witness or mirror cosigned, as text; kept apart from the log's
  /// folder, so that a folder restored from an older copy is noticed. Empty where there is none.
  [[nodiscard]] virtual Outcome<void> put_cosigned_head(const std::string& origin,
                                                        const std::string& checkpoint) = 0;
  [[nodiscard]] virtual Outcome<std::string> cosigned_head(const std::string& origin) = 0;

  [[nodiscard]] virtual Outcome<void> put_chip(const ChipRecord& chip) = 0;
  [[nodiscard]] virtual Outcome<std::optional<ChipRecord>> chip(const ChipId& id) = 0;
  /// The chip whose key has this id; that of the lowest slot where several have.
  [[nodiscard]] virtual Outcome<std::optional<ChipRecord>> chip_of_key(const KeyId& key) = 0;
  [[nodiscard]] virtual Outcome<std::uint64_t> chip_count() = 0;
  /// Reads no chip and no order: cheap enough to be asked for every few seconds.
  [[nodiscard]] virtual Outcome<RecordCounts> counts() = 0;
  /// All chips, sorted by slot.
  [[nodiscard]] virtual Outcome<std::vector<ChipRecord>> chips() = 0;
  /// A page of the same list; slots count up from 0.
  [[nodiscard]] virtual Outcome<std::vector<ChipRecord>> chips_page(const Page& page) = 0;
  /// The same page with what `head` says of each chip, in one walk: a batch has a leaf for every
  /// chip, and a query for each would cost more than the leaf.
  [[nodiscard]] virtual Outcome<std::vector<HeldChip>> held_page(const Page& page) = 0;

  /// Replaces a document of the same kind, chip and subject.
  [[nodiscard]] virtual Outcome<void> put_document(const Document& document) = 0;
  /// Oldest first.
  [[nodiscard]] virtual Outcome<std::vector<Document>> documents(DocumentKind kind,
                                                                 const ChipId& chip) = 0;

  /// Removes the document of the same kind, chip and subject, if there is one; by default it stays.
  [[nodiscard]] virtual Outcome<void> remove_document(const Document& document) {
    (void)document;
    return {};
  }

  /// Documents of one kind, of every chip; none by default.
  [[nodiscard]] virtual Outcome<std::vector<Document>> documents_of_all(DocumentKind kind) {
    (void)kind;
    return std::vector<Document>{};
  }

  /// The matching chips, sorted by slot. The default implementation reads all chips.
  [[nodiscard]] virtual Outcome<std::vector<ChipRecord>> find_chips(const ChipSearch& search);

  /// At most `limit` documents whose body is ASCII text that starts with `prefix`, oldest first.
  /// The default implementation reads all documents of the kind.
  [[nodiscard]] virtual Outcome<std::vector<Document>> find_documents(DocumentKind kind,
                                                                      std::string_view prefix,
                                                                      std::uint64_t limit);

  /// The enrolled ones among these distinct chips, in any order.
  [[nodiscard]] virtual Outcome<std::vector<HeldChip>> chips_among(std::span<const ChipId> ids);
  /// The documents of these distinct chips, in any order.
  [[nodiscard]] virtual Outcome<std::vector<Document>> documents_among(DocumentKind kind,
                                                                       std::span<const ChipId> ids);

  /// Sorted by subject. The default implementation reads all documents of the kind and the chip.
  [[nodiscard]] virtual Outcome<std::vector<Document>> documents_in(const DocumentRange& range);

  /// The order at a place of a stream. Places count from 1. The default implementation reads the
  /// rest of the stream.
  [[nodiscard]] virtual Outcome<std::optional<StoredOrder>> order_at(const StreamPlace& place);

  /// The appeals against all orders. Those against one order are sorted oldest first. The default
  /// implementation asks for the appeals of each order.
  [[nodiscard]] virtual Outcome<std::vector<StoredAppeal>> all_appeals();

  /// Rises with every appeal. It is 0 if the implementation does not count them.
  [[nodiscard]] virtual Outcome<std::uint64_t> appeal_count() { return 0; }

  using Writes = std::function<Outcome<void>(Records& group)>;

  /// Commits all writes to `group` as one transaction, unless `writes` fails. `writes` must not
  /// read. The default implementation commits each write separately.
  [[nodiscard]] virtual Outcome<void> write_together(const Writes& writes) { return writes(*this); }

  /// Writes a mark that nobody reads, as durably as all else. Errors: whatever keeps the store from
  /// taking the next order.
  [[nodiscard]] virtual Outcome<void> probe(UnixMillis now) = 0;
};

}  // namespace daymark::authority
