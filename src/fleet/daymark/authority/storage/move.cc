#include "daymark/authority/storage/move.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/move_copy_internal.h"
#include "daymark/base/hex.h"

namespace daymark::authority {

namespace {

Outcome<std::unique_ptr<MoveEnd>> end_at(const std::string& place) {
  // A mistyped URL is no name for a folder, and may hold a password.
  if (!place.empty() && !place.contains("://")) return folder_end(place);
  DAYMARK_TRY(const store::PostgresUrl url, store::PostgresUrl::parse(place));
  return postgres_end(url);
}

Outcome<void> check_home(MoveEnd& end) {
  DAYMARK_TRY(const StoreState state, end.state());
  if (state.residence == Residence::vacant) return refuse(errc::authority_store_vacant, end.name());
  return check_usable(state, end.name());
}

Outcome<void> check_free(MoveEnd& end) {
  DAYMARK_TRY(const StoreState state, end.state());
  if (state.residence == Residence::home) return refuse(errc::authority_store_taken, end.name());
  return {};
}

/// Looks before it locks: the lock would hold up a fleet that lives there.
Outcome<void> claim(MoveEnd& to, const std::string& move) {
  DAYMARK_CHECK(check_free(to));
  DAYMARK_CHECK(to.exclude_writers());
  DAYMARK_CHECK(check_free(to));
  DAYMARK_CHECK(to.set_state({Residence::arriving, move}));
  DAYMARK_CHECK(to.clear());
  return to.open();
}

/// The source first: in between the fleet is nowhere, and never in both.
Outcome<void> hand_over(MoveEnd& from, MoveEnd& to, const std::string& move) {
  DAYMARK_CHECK(from.set_state({Residence::left, move, to.name()}));
  return to.set_state({Residence::home, move});
}

/// How long the source took no writes.
Outcome<Millis> copy_and_hand_over(MoveEnd& from, MoveEnd& to, Clock& clock,
                                   const std::string& move) {
  DAYMARK_CHECK(check_home(from));
  DAYMARK_CHECK(from.open());
  DAYMARK_CHECK(claim(to, move));
  StoreCopy copy(from, to);
  DAYMARK_CHECK(copy.copy_settled());
  const TickMillis paused = clock.tick();
  DAYMARK_CHECK(from.exclude_writers());
  DAYMARK_CHECK(check_home(from));
  DAYMARK_CHECK(copy.copy_rest());
  DAYMARK_CHECK(hand_over(from, to, move));
  return clock.tick() - paused;
}

/// Whether the source has left for this very destination; then the last step is made, if it is due.
Outcome<bool> finish_earlier_move(MoveEnd& from, MoveEnd& to) {
  DAYMARK_TRY(const StoreState source, from.state());
  DAYMARK_TRY(const StoreState destination, to.state());
  const bool is_same_move = source.residence == Residence::left && source.move == destination.move;
  if (!is_same_move || destination.residence == Residence::left) return false;
  if (destination.residence == Residence::arriving) {
    DAYMARK_CHECK(to.exclude_writers());
    DAYMARK_CHECK(hand_over(from, to, source.move));
  }
  DAYMARK_CHECK(to.open());
  return true;
}

}  // namespace

Outcome<MoveReport> move_fleet(const std::string& from, const std::string& to, Clock& clock,
                               Random& random) {
  DAYMARK_TRY(const auto source, end_at(from));
  DAYMARK_TRY(const auto destination, end_at(to));
  MoveReport out{.from = source->name(), .to = destination->name(), .paused = {}};
  DAYMARK_TRY(const bool is_done, finish_earlier_move(*source, *destination));
  if (!is_done) {
    DAYMARK_TRY(out.paused,
                copy_and_hand_over(*source, *destination, clock, to_hex(random.draw<16>())));
  }
  DAYMARK_TRY(out.orders, count_rows(*destination, "orders"));
  DAYMARK_TRY(out.chips, count_rows(*destination, "chips"));
  return out;
}

}  // namespace daymark::authority
