// Keeps in memory the orders that restrict GPUs or lift restrictions: an index of which ones count
// for each chip (PROTOCOL §2.2), and their contents.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "daymark/authority/protocol/parsed_order.h"
#include "daymark/authority/storage/records.h"
#include "daymark/base/mutex.h"
#include "daymark/order/latest.h"

namespace daymark::authority {

/// What the index keeps of an order that takes effect on chips.
struct BindingOrder {
  Digest hash{};
  order::OrderKind kind = order::OrderKind::suspend;
  std::optional<order::OrderPlace> place;  ///< none: a transfer, a release or a restoration
  UnixMillis issued;
  UnixMillis binds_at;
  LogPlace logged = unlogged;
  UnixMillis until = {};  // NOLINT(readability-redundant-member-init)
  Digest charter = {};    ///< the one that it names; by default the key under which it is put
};

/// Orders by charter, for the fleet and for each chip that is named. Charters that inherit each
/// other's restrictions share the key lineage_of. Not thread-safe.
class OrderIndex {
 public:
  /// Adds a valid order under `charter`. Without chips it is for the whole fleet. Adding the same
  /// order again replaces its entry.
  void put(const Digest& charter, const BindingOrder& order, std::span<const ChipId> chips);

  /// The orders that a chip under this charter needs, in the order of the log: the latest one of
  /// each place; the policy and the firmware that apply until the latest takes effect; each
  /// confirmation since the last suspension; and transfers and releases that name the chip.
  [[nodiscard]] std::vector<BindingOrder> counting(const Digest& charter, const ChipId& chip) const;

  /// The same for only the fleet's orders, or for only those that name one chip.
  [[nodiscard]] std::vector<BindingOrder> counting_apart(const Digest& charter,
                                                         const std::optional<ChipId>& chip) const;

  /// The chips that any order names.
  [[nodiscard]] std::vector<ChipId> named(const Digest& charter) const;

  /// Issue times of the latest public orders for the fleet, or for one chip apart.
  [[nodiscard]] order::IssueTimes issue_times(const Digest& charter,
                                              const std::optional<ChipId>& chip) const;

  /// The same for only those orders of a lineage that name `charter`.
  [[nodiscard]] order::IssueTimes issue_times_under(const Digest& lineage, const Digest& charter,
                                                    const std::optional<ChipId>& chip) const;

  /// The newest issue time of all orders under this charter; 0 where there is none.
  [[nodiscard]] UnixMillis latest_issued(const Digest& charter) const;

  /// Whether an order would have no effect on the fleet or on one of its chips, because an order of
  /// the same place, or a resume that lifts it, was issued at the same time or later.
  [[nodiscard]] bool is_overtaken(const order::Order& order, std::span<const ChipId> chips) const;

 private:
  /// Orders in the sequence of the log.
  using Orders = std::vector<BindingOrder>;

  struct UnderCharter {
    Orders fleet;
    std::map<ChipId, Orders> chips;
    UnixMillis latest;
  };

  [[nodiscard]] const Orders& of(const Digest& charter, const std::optional<ChipId>& chip) const;

  std::map<Digest, UnderCharter> charters_;
};

/// Every replica keeps this current, so a request that needs the fleet's whole history does not
/// read it from the database. It omits enrolments and licences, whose number grows with the fleet.
/// It is thread-safe.
class OrderHistory {
 public:
  struct Entry {
    std::shared_ptr<const ParsedFile> parsed;
    LogPlace logged = unlogged;
  };

  /// Adds a lawful order. The same order may be added again, and keeps its first place in the log.
  void add(const ParsedFile& parsed, const LogPlace& logged);

  /// Sorted as in the log. Orders that bind before they are logged come last.
  [[nodiscard]] std::vector<Entry> all() const;

  /// Returns null if the order is unknown.
  [[nodiscard]] std::shared_ptr<const ParsedFile> find(const Digest& hash) const;

  /// The orders that confirm a suspension after one of these appeals, sorted as in the log.
  [[nodiscard]] std::vector<Entry> confirmations(std::span<const StoredAppeal> appeals) const;

 private:
  mutable Mutex mutex_;
  std::map<Digest, Entry> entries_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::authority
