// The charters of a fleet, one after the other, as its chips come to hold them.
#pragma once

#include <deque>
#include <span>
#include <vector>

#include "daymark/authority/records.h"
#include "daymark/base/mutex.h"

namespace daymark::authority {

/// A charter and the time from which it binds.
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

/// A charter of the chain and the amendment that brought it; the first has none.
struct CharterLink {
  DatedCharter charter;
  Amendment amendment;
};

/// Of two amendments of one charter the first logged counts, whichever was taken in first (PROTOCOL
/// §2.2). References, pointers and spans stay valid while it grows. Thread-safe.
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
  /// The one that binds next; null where none waits.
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

/// Whether a charter had bound at a time, and whether another had taken its place by then.
enum class Term { ahead, held, left };

/// The term of a charter; `left` for one that is no link, since no chip ever holds it.
[[nodiscard]] Term term_at(const CharterChain& charters, const Digest& charter, UnixMillis time);

}  // namespace daymark::authority
