// All that a governor keeps over a reset, and how it is written.
//
// One deterministic CBOR array. The rules that change a state
// are in judge.h and in the Governor; nothing here judges.
#pragma once

#include <algorithm>
#include <array>

#include "daymark/base/bytes.h"
#include "daymark/base/ids.h"
#include "daymark/base/result.h"
#include "daymark/base/units.h"
#include "daymark/cbor/writer.h"
#include "daymark/governor/documents.h"
#include "daymark/governor/status.h"
#include "daymark/ledger/sum_tree.h"
#include "daymark/order/charter.h"
#include "daymark/order/latest.h"
#include "daymark/order/leaf.h"
#include "daymark/order/order.h"
#include "daymark/tlog/merkle.h"

namespace daymark::governor {

/// Bytes up to a bound, with their length.
template <std::size_t Most>
struct Buffer {
  std::size_t size = 0;
  ByteArray<Most> bytes{};

  [[nodiscard]] ByteView view() const { return ByteView(bytes).first(size); }

  /// Longer content is cut off; callers have checked the length.
  void assign(ByteView content) {
    size = std::min(content.size(), Most);
    copy_bytes(content.first(size), bytes);
  }

  [[nodiscard]] bool empty() const { return size == 0; }
};

enum class Life : std::uint8_t { unprovisioned = 0, enrolled = 1, released = 2 };

/// What the second charter of a state is.
enum class OtherCharter : std::uint8_t {
  none = 0,
  waiting = 1,  ///< announced: binds when its notice is over
  left = 2,     ///< held before: still judges what was logged before it was left
};

/// How long a chip may work and how much: every accepted licence prolongs it (PROTOCOL §2.4).
struct Lease {
  std::uint64_t id = 0;  ///< of the newest licence
  UnixMillis not_before;
  UnixMillis not_after;
  TeraOps allowance;  ///< left when the newest licence came, and what that one added
  TeraOps used;       ///< since then, with the overdraft that was carried forward

  [[nodiscard]] bool is_used_up() const { return used >= allowance; }
};

/// What a licence permits. Its leaf's times and allowance have gone into the lease.
struct Terms {
  bool held = false;
  UnixMillis from;   ///< of narrower terms: they wait until then
  order::Leaf leaf;  ///< never a denial, so it views nothing
};

struct Denial {
  std::uint64_t id = 0;  ///< 0: none
  Buffer<order::reason_size_max> reason;
  Digest finding{};
  UnixMillis appeal_until;
  UnixMillis from;  ///< stops no chip that observes in silence before its notice is over
};

/// The latest issued order of one place (order/latest.h).
struct Mark {
  UnixMillis issued;
  Digest order{};
};

/// What replaces a charter: an amendment or a transfer.
struct Succession {
  order::OrderKind kind = order::OrderKind::amend;
  Digest order{};
  UnixMillis logged_at;
  UnixMillis binds_at;

  [[nodiscard]] bool transfers() const { return kind == order::OrderKind::transfer; }

  /// Of two that replace one charter the first logged counts, whichever a chip heard of first. A
  /// transfer counts before amendments: the chip leaves, whatever becomes of the fleet.
  [[nodiscard]] bool is_before(const Succession& other) const {
    if (transfers() != other.transfers()) return transfers();
    return logged_at != other.logged_at ? logged_at < other.logged_at : order < other.order;
  }
};

/// A suspension for the fleet or for this chip, from its announcement on.
struct Suspension {
  bool held = false;
  bool ended_early = false;  ///< at the term of an appeal: a confirmation logged in time revives it
  Digest order{};
  UnixMillis logged_at;
  UnixMillis binds_at;
  UnixMillis until;  ///< as ordered
  UnixMillis since;  ///< 0: not begun
  UnixMillis limit;  ///< of one that has begun: the charter allows no more
  Digest appeal{};
  UnixMillis term;     ///< of an appeal: it ends here unless it was confirmed; 0: none
  Digest confirmed{};  ///< the appeal that a confirmation names, which may come first
  UnixMillis confirmed_at;

  [[nodiscard]] bool is_active() const { return since.value != 0; }
};

/// A span during which the chip was suspended.
struct ServedSpan {
  UnixMillis start;
  UnixMillis end;
};

inline constexpr std::size_t served_max = 16;

struct Policy {
  bool held = false;
  Digest order{};
  UnixMillis binds_at;
  UnixMillis until;  ///< 0: none
  Digest program_root{};
  std::uint8_t level_least = 0;
};

struct ApprovedFirmware {
  bool held = false;
  Digest order{};
  UnixMillis binds_at;
  std::uint64_t version = 0;
  Digest image{};
};

/// One of the two scopes of suspensions, as an index.
[[nodiscard]] constexpr std::size_t scope_index(order::Stream stream) {
  return stream == order::Stream::fleet ? 0 : 1;
}

/// What the owner granted on the spot (PROTOCOL §3.4).
struct Emergency {
  UnixMillis newest;  ///< issue time of the newest grant: none counts twice
  Millis granted;     ///< since the last accepted licence; bounded by the charter's hours
  Millis total;       ///< since enrolment, for the attestation
};

/// The period in which one finding stops the chip (PROTOCOL §14.5).
struct DenialPeriod {
  bool held = false;
  Digest finding{};
  UnixMillis decided;
  UnixMillis from;
  UnixMillis until;
};

/// The allowance of a licence, which the chip may have left until `until` (PROTOCOL §14.1).
struct AllowanceCap {
  TeraOps most;
  UnixMillis until;
};

/// When the announced values of one term start (PROTOCOL §14.2), or 0 where there is none.
struct TermStarts {
  UnixMillis next;   ///< of its value in State::next
  UnixMillis later;  ///< of its value in ThirdEditionState::later
};

/// Cluster size, link, level, job classes, programs and geofence.
inline constexpr std::size_t term_count = 6;
inline constexpr std::size_t denials_max = 4;
inline constexpr std::size_t allowance_caps_max = 8;

/// What a chip keeps only under a charter of the third edition.
struct ThirdEditionState {
  bool applies = false;
  UnixMillis heard_at;  ///< when the last usable licence or denial was logged
  /// A finding that was decided no later than this has been taken or lifted.
  UnixMillis findings_until;
  std::size_t cap_count = 0;
  std::array<DenialPeriod, denials_max> denials{};
  std::array<AllowanceCap, allowance_caps_max> caps{};  ///< The last one has no end.
  std::array<TermStarts, term_count> starts{};
  Terms later;  ///< the second announced value of each term that has one
};

struct State {
  explicit State(ledger::Peak peak) : ledger(peak) {}

  // What is asked often and small comes first: an instruction reaches the first 2 KiB.
  Life life = Life::unprovisioned;
  OtherCharter other_role = OtherCharter::none;
  bool nonce_drawn = false;
  bool request_held = false;
  std::uint64_t counter = 0;  ///< of the save that holds this state
  Digest enrol_nonce{};

  // Encoded. Views: into the slot that was saved last or, until the next save, into the request
  // that brought them.
  ByteView charter;
  ByteView other;
  UnixMillis held_since;   ///< `charter`, on this chip
  UnixMillis other_since;  ///< the same of one that was left
  UnixMillis left_at;      ///< when `other` ceased to hold
  Succession succession;   ///< of the charter that waits; else of the one in force

  order::StreamHead fleet;  ///< a record for readers: the highest position taken
  order::StreamHead own;
  tlog::TreeHead checkpoint;
  Taken taken;
  std::array<Mark, order::order_place_count> marks{};  ///< by order::OrderPlace

  std::uint64_t last_leaf = 0;
  Digest licence_chain{};
  std::array<Suspension, 2> suspensions{};      ///< by scope_index
  std::array<UnixMillis, 2> suspended_until{};  ///< when the last one of each scope ended
  Policy policy;
  Policy next_policy;
  ApprovedFirmware firmware;
  ApprovedFirmware next_firmware;

  Millis grace_left;  ///< not yet reserved
  Emergency emergency;
  UnixMillis lapsed_since;  ///< 0: not lapsed, or no time was known
  UnixMillis floor;         ///< the true time is not before it
  Millis past_sunset;       ///< powered time since the sunset
  UnixMillis usage_end;     ///< end of the last usage record

  std::uint64_t refusal_total = 0;
  std::size_t refusal_count = 0;
  std::size_t refusal_at = 0;  ///< where the next one goes
  std::size_t served_count = 0;

  Denial denial;
  order::RenewalRequest asked;  ///< the open request: the same bytes for whoever asks
  Digest request{};             ///< its hash
  Lease lease;
  Terms current;                                ///< kept after the lease: grace grants no more
  Terms next;                                   ///< narrower somewhere
  std::array<ServedSpan, served_max> served{};  ///< oldest first
  ledger::SumTree ledger;
  std::array<Refusal, refusals_max> refusals{};  ///< a ring; the oldest is overwritten
  ThirdEditionState third;

  [[nodiscard]] Mark& mark(order::OrderPlace place) {
    return marks[static_cast<std::size_t>(place)];
  }

  [[nodiscard]] const Mark& mark(order::OrderPlace place) const {
    return marks[static_cast<std::size_t>(place)];
  }

  /// The suspension that binds now, if one does.
  [[nodiscard]] const Suspension* active() const {
    for (const Suspension& one : suspensions)
      if (one.is_active()) return &one;
    return nullptr;
  }

  [[nodiscard]] bool ever_licensed() const { return current.held; }
};

/// Room that the longest state needs.
inline constexpr std::size_t state_size_max = std::size_t{19} << 10U;

/// What the chip says of its places in requests and attestations.
[[nodiscard]] order::IssueTimes issue_times(const State& state);

/// Writes the state as one item.
void put_state(const State& state, cbor::Writer& out);

/// The same into `out`. Errors: errc::buffer_too_small.
[[nodiscard]] Result<ByteView> write_state(const State& state, MutableBytes out);

/// The reverse, strictly; `out` views its charters in `encoded`. It is unspecified after an error,
/// and its peak is kept.
/// Errors: errc::gov_state, errc::cbor_*, errc::ledger_state, errc::leaf_malformed.
[[nodiscard]] Result<void> read_state(ByteView encoded, ledger::Peak peak, State& out);

/// Makes `state` view its charters in `encoded`, which was written from it.
/// Errors: errc::gov_state, errc::cbor_*.
[[nodiscard]] Result<void> view_charters(ByteView encoded, State& state);

}  // namespace daymark::governor
