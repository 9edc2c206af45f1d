#include "daymark/authority/postgres/lease.h"

#include <algorithm>
#include <utility>

#include "daymark/base/log.h"

namespace daymark::authority::postgres {

namespace {

constexpr std::string_view beat_sql =
    "UPDATE lease SET beat = beat + 1, url = $2, pin = $3 WHERE holder = $1 RETURNING beat";

}  // namespace

bool SlowdownWatch::has_slowed(TickMillis begun, TickMillis ended) {
  const Millis trip = ended - begun;
  usual_ = std::min(usual_.value_or(trip), trip);
  if (trip < *usual_ + excess) {
    slow_since_.reset();
    return false;
  }
  // One long wait is a reconnection or a stop, not a slow link.
  if (!slow_since_) slow_since_ = ended;
  if (ended - *slow_since_ < lasting) return false;
  usual_ = trip;
  slow_since_.reset();
  return true;
}

Outcome<void> Lease::step(const ReplicaAddress& self) {
  const TickMillis asked = clock_.tick();
  DAYMARK_TRY(const Row row, read());
  note(row);
  const TickMillis now = clock_.tick();
  const LeaseView seen = view();
  const bool has_slowed = slowdown_.has_slowed(asked, now);
  if (seen.token && has_slowed) {
    write_log(LogLevel::warning, "authority",
              "the database is responding slowly; another replica may become the leader");
    return resign();
  }
  if (seen.token) return now - last_change() >= beat_period ? beat(self) : Outcome<void>{};
  const bool is_free = !seen.is_alive || row.holder == last_token() || row.holder == next_token_;
  const bool stands_back = resigned_ && now - *resigned_ < lease_time;
  return is_free && !stands_back ? take(row, self) : Outcome<void>{};
}

LeaseView Lease::view() const {
  const MutexLock lock(mutex_);
  const bool is_mine = seen_.holder == token_ && !is_abandoned_;
  return {.term = seen_.term,
          .token = is_mine ? seen_.holder : std::nullopt,
          .is_alive = seen_.holder && clock_.tick() - changed_ < lease_time,
          .leader = seen_.leader};
}

void Lease::abandon(const LeaseToken& token) {
  const MutexLock lock(mutex_);
  is_abandoned_ = is_abandoned_ || token == token_;
}

Outcome<void> Lease::resign() {
  const LeaseToken token = last_token();
  abandon(token);
  resigned_ = clock_.tick();
  DAYMARK_CHECK(database_.query("UPDATE lease SET holder = '', beat = beat + 1 WHERE holder = $1",
                                {ByteView(token)}));
  return {};
}

Outcome<Lease::Row> Lease::read() {
  Row out;
  DAYMARK_CHECK(database_.each("SELECT term, beat, nullif(holder, ''), url, pin FROM lease", {},
                               [&](const store::Columns& row) -> Outcome<void> {
                                 DAYMARK_TRY(out.term, row.integer(0));
                                 DAYMARK_TRY(out.beat, row.integer(1));
                                 DAYMARK_TRY(out.leader.url, row.text(3));
                                 DAYMARK_TRY(out.leader.pin, row.text(4));
                                 if (row.is_null(2)) return {};
                                 DAYMARK_TRY(out.holder, row.array<sizeof(LeaseToken)>(2));
                                 return {};
                               }));
  return out;
}

/// The token counts only once its commit is confirmed: then all that earlier leaders wrote is on
/// the standbys, too. Until then every attempt offers the same one, because an attempt that timed
/// out may still commit, and its replica must recognize the result.
Outcome<void> Lease::take(const Row& row, const ReplicaAddress& self) {
  const ByteView token(next_token_);
  DAYMARK_TRY(
      const std::vector<store::PostgresRows> results,
      database_.transact(store::Pipeline()
                             .add("SELECT take_lease($1, $2, $3)", {row.term, row.beat, token})
                             .add(beat_sql, {token, self.url, self.pin})));
  if (results.back().empty()) return {};
  DAYMARK_TRY(Row now, read());
  note(std::move(now));
  const MutexLock lock(mutex_);
  token_ = std::exchange(next_token_, random_.draw<sizeof(LeaseToken)>());
  is_abandoned_ = false;
  return {};
}

Outcome<void> Lease::beat(const ReplicaAddress& self) {
  const LeaseToken token = last_token();
  DAYMARK_CHECK(database_.query(beat_sql, {ByteView(token), self.url, self.pin}));
  DAYMARK_TRY(Row now, read());
  note(std::move(now));
  return {};
}

LeaseToken Lease::last_token() const {
  const MutexLock lock(mutex_);
  return token_;
}

TickMillis Lease::last_change() const {
  const MutexLock lock(mutex_);
  return changed_;
}

void Lease::note(Row row) {
  const MutexLock lock(mutex_);
  if (row.term != seen_.term || row.beat != seen_.beat) changed_ = clock_.tick();
  seen_ = std::move(row);
}

}  // namespace daymark::authority::postgres
