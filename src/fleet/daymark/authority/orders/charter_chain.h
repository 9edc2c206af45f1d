// The charters of a fleet, in the order in which they take effect.
#pragma once

#include <deque>
#include <span>
#include <vector>

#include "daymark/authority/storage/records.h"
#include "daymark/base/mutex.h"
#include "daymark/order/edition.h"

namespace daymark::authority {

/// A charter and the time at which it takes effect.
struct DatedCharter {
  UnixMillis from;
  std::vector<Byte> encoded;
  Digest hash{};
};

/// An amendment that is public.
struct Amendment {
  Digest order{};
  Digest replaced{};  ///< hash of the charter that it amends
  LogPlace logged;
  UnixMillis binds_at;
};

/// What a charter says about how long restrictions last (PROTOCOL §14.4).
struct RestrictionRules {
  order::Edition edition = order::Edition::first;
  std::vector<Digest> ends;
  Millis notice;
  Millis suspension_longest;
  Millis lapsed_longest;

  /// Whether the restrictions under the charter before this one outlive the amendment.
  [[nodiscard]] bool inherits() const { return edition >= order::Edition::third; }
};

/// A charter of the chain and the amendment that brought it; the first has none.
struct CharterLink {
  DatedCharter charter;
  Amendment amendment;
  RestrictionRules rules = {};  // NOLINT(readability-redundant-member-init)
};

/// If a charter has two amendments, the one that was logged first counts, whichever was added first
/// (PROTOCOL §2.2). References, pointers and spans stay valid while it grows. Thread-safe.
class CharterChain {
 public:
  explicit CharterChain(std::vector<Byte> first);

  CharterChain(const CharterChain&) = delete;
  CharterChain& operator=(const CharterChain&) = delete;
  CharterChain(CharterChain&&) = delete;
  CharterChain& operator=(CharterChain&&) = delete;
  ~CharterChain() = default;

  /// The same again changes nothing.
  void add(const Amendment& amendment, ByteView next);

  /// The charters that count, from the first one on.
  [[nodiscard]] std::span<const CharterLink* const> links() const;

  [[nodiscard]] const DatedCharter& in_force(UnixMillis now) const;
  /// The charter that takes effect next, or null if none is pending.
  [[nodiscard]] const DatedCharter* waiting(UnixMillis now) const;
  /// Any charter that was taken in; null where none has this hash.
  [[nodiscard]] const DatedCharter* find(const Digest& hash) const;

 private:
  [[nodiscard]] const CharterLink* successor_of(const Digest& charter) const
      DAYMARK_REQUIRES(mutex_);

  mutable Mutex mutex_;
  std::deque<CharterLink> all_ DAYMARK_GUARDED_BY(mutex_);
  /// The last one counts. Other threads may still be reading the earlier ones.
  std::deque<std::vector<const CharterLink*>> versions_ DAYMARK_GUARDED_BY(mutex_);
};

/// The position of a charter among the links, or their count if it is none of them.
[[nodiscard]] std::size_t position_in(std::span<const CharterLink* const> links,
                                      const Digest& charter);

/// The links up to the one that is in force.
[[nodiscard]] std::span<const CharterLink* const> links_until(const CharterChain& charters,
                                                              UnixMillis now);

/// The earliest charter whose restrictions can still count under this one. It is the charter itself
/// before the third edition.
[[nodiscard]] Digest lineage_of(const CharterChain& charters, const Digest& charter);

/// Whether a charter is not yet in force, in force, or replaced at some time.
enum class Term { ahead, held, left };

/// A charter that is not in the chain counts as `left`, because no chip ever has it.
[[nodiscard]] Term term_at(const CharterChain& charters, const Digest& charter, UnixMillis time);

}  // namespace daymark::authority
