// The lease that makes one replica the leader.
//
// The holder raises a counter in the database every second. Whoever has seen it stand still for
// `lease_time` of its own ticks takes over, so that no two clocks are ever compared. The lease only
// says who should lead; that nobody else does is the fence's work (session.h).
#pragma once

#include <optional>
#include <string>

#include "daymark/authority/postgres/session.h"
#include "daymark/base/mutex.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"

namespace daymark::authority::postgres {

inline constexpr Millis lease_time = seconds(5);
inline constexpr Millis beat_period = seconds(1);

/// Detects that the connection to the database has become slow. A leader needs twenty round trips
/// for each order, but would still keep its lease. Not thread-safe.
class SlowdownWatch {
 public:
  static constexpr Millis excess = Millis{50};
  static constexpr Millis lasting = seconds(2);

  /// Records a round trip. Returns true if all of those during the last `lasting` took `excess`
  /// longer than usual. That then becomes the usual time, so that the leader does not keep changing
  /// if all replicas are far away.
  [[nodiscard]] bool has_slowed(TickMillis begun, TickMillis ended);

 private:
  std::optional<Millis> usual_;
  std::optional<TickMillis> slow_since_;
};

/// Where replicas reach their leader.
struct ReplicaAddress {
  std::string url;
  std::string pin;  ///< of its TLS key; empty without TLS
};

/// The lease as it was last seen.
struct LeaseView {
  std::int64_t term = 0;
  std::optional<LeaseToken> token;  ///< where it is this replica's
  bool is_alive = false;            ///< A replica has renewed it within `lease_time`.
  ReplicaAddress leader;
};

/// `view` and `abandon` are safe from several threads, `step` and `resign` for one at a time.
/// Errors: those of store::Postgres.
class Lease {
 public:
  /// All references outlive the lease. Of `clock` only the ticks count.
  Lease(store::Postgres& database, Clock& clock, Random& random)
      : database_(database), clock_(clock), random_(random) {}

  /// Reads the lease; keeps it where it is this replica's, and takes it where it is free or has
  /// run out. Resigns where the database has moved away (SlowdownWatch). Call it several times a
  /// second.
  [[nodiscard]] Outcome<void> step(const ReplicaAddress& self);

  [[nodiscard]] LeaseView view() const;

  /// Nothing more is written under this token: the next step begins a new term.
  void abandon(const LeaseToken& token);

  /// Frees the lease if it is this replica's, and leaves it to others for `lease_time`.
  [[nodiscard]] Outcome<void> resign();

 private:
  struct Row {
    std::int64_t term = 0;
    std::int64_t beat = 0;
    std::optional<LeaseToken> holder;
    ReplicaAddress leader;
  };

  [[nodiscard]] Outcome<Row> read();
  [[nodiscard]] Outcome<void> take(const Row& row, const ReplicaAddress& self);
  [[nodiscard]] Outcome<void> beat(const ReplicaAddress& self);
  void note(Row row) DAYMARK_EXCLUDES(mutex_);
  [[nodiscard]] LeaseToken last_token() const DAYMARK_EXCLUDES(mutex_);
  [[nodiscard]] TickMillis last_change() const DAYMARK_EXCLUDES(mutex_);

  store::Postgres& database_;
  Clock& clock_;
  Random& random_;
  std::optional<TickMillis> resigned_;
  SlowdownWatch slowdown_;
  LeaseToken next_token_ = random_.draw<sizeof(LeaseToken)>();
  mutable Mutex mutex_;
  Row seen_ DAYMARK_GUARDED_BY(mutex_);
  TickMillis changed_ DAYMARK_GUARDED_BY(mutex_);  ///< when `seen_` was first seen
  LeaseToken token_ DAYMARK_GUARDED_BY(mutex_){};  ///< the last that this replica held
  bool is_abandoned_ DAYMARK_GUARDED_BY(mutex_) = true;
};

}  // namespace daymark::authority::postgres
