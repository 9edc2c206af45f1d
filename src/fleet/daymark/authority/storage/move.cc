#include "daymark/authority/storage/move.h"

#include <algorithm>
#include <array>
#include <deque>
#include <limits>

#include <fmt/format.h>

#include "daymark/authority/licences/renewal_desk.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/move_internal.h"
#include "daymark/base/hex.h"
#include "daymark/tlog/checkpoint.h"
#include "daymark/tlog/tiles.h"

namespace daymark::authority {

namespace {

/// A table of the records, which has these columns in both databases.
struct RecordTable {
  std::string_view name;
  std::string_view columns;
  std::string_view types;  ///< a letter a column: integer, flag, text, bytes

  [[nodiscard]] std::string select() const {
    return fmt::format("SELECT {} FROM {}", columns, name);
  }

  [[nodiscard]] std::string insert() const {
    std::string values;
    for (std::size_t i = 0; i < types.size(); ++i)
      values += fmt::format("{}${}{}", i == 0 ? "" : ", ", i + 1, types[i] == 'f' ? " <> 0" : "");
    return fmt::format("INSERT INTO {}({}) VALUES({})", name, columns, values);
  }
};

constexpr RecordTable orders_table{
    "orders", "number, hash, kind, file, submitted, log_index, proof, logged_at, binds_at",
    "ibibiitii"};

constexpr auto other_tables = std::to_array<RecordTable>({
    {"places", "chip, seq, hash", "bib"},
    {"batches", "hash, root, number, leaves, slots", "bbiii"},
    {"chips", "slot, chip, key, model, serial, released, key_id, head_seq, head_hash", "ibbttfbib"},
    {"appeals", "number, hash, order_hash, envelope, log_index, proof, logged_at", "ibbbiti"},
    {"findings", "number, hash, file, log_index, proof, logged_at", "ibbiti"},
    {"documents", "number, kind, chip, subject, body, received", "iibbbi"},
    {"cosigned_heads", "origin, checkpoint", "tt"},
});

constexpr const char* folded_head_name = "head.signed";

Result<store::Value> value_in(const store::Columns& row, int column, char type) {
  if (row.is_null(column)) return store::Value(nullptr);
  if (type == 't') return row.text(column);
  if (type == 'b') return row.bytes(column);
  return row.integer(column);
}

/// Puts each row that it is given into the same table of `to`.
store::TakeRow row_copier(const RecordTable& table, MoveEnd& to) {
  return [&table, &to, insert = table.insert()](const store::Columns& row) -> Outcome<void> {
    std::vector<store::Value> values;
    for (const char type : table.types) {
      const auto column = static_cast<int>(values.size());
      DAYMARK_TRY(const store::Value value,
                  about(value_in(row, column, type), std::string(table.name)));
      values.push_back(value);
    }
    return to.put_row(insert, values);
  };
}

Outcome<void> compare_rows(MoveEnd& from, MoveEnd& to, const RecordTable& table) {
  DAYMARK_TRY(const std::uint64_t there, count_rows(from, table.name));
  DAYMARK_TRY(const std::uint64_t here, count_rows(to, table.name));
  if (here == there) return {};
  return refuse(errc::store_corrupt, to.name(),
                fmt::format("{} of {} rows of {} arrived", here, there, table.name));
}

/// The size of the log up to which its tiles are durable. Those beyond are written anew from the
/// journal by whoever opens it (tlog/tiled_store.h).
Outcome<TreeSize> folded_size(tlog::LogDisk& log) {
  DAYMARK_TRY(const std::vector<Byte> text, log.read(folded_head_name));
  DAYMARK_TRY(const tlog::Checkpoint folded,
              about(tlog::parse_checkpoint(text_of(text)), folded_head_name));
  return folded.head.size;
}

}  // namespace

Outcome<std::uint64_t> count_rows(MoveEnd& end, std::string_view table) {
  std::uint64_t out = 0;
  DAYMARK_CHECK(end.each_row(fmt::format("SELECT count(*) FROM {}", table), {},
                             [&](const store::Columns& row) -> Outcome<void> {
                               DAYMARK_TRY(out, row.unsigned_integer(0));
                               return {};
                             }));
  return out;
}

Outcome<void> StoreCopy::copy_settled() {
  DAYMARK_CHECK(copy_public_orders());
  DAYMARK_CHECK(copy_full_tiles());
  Outcome<void> batches = copy_batches();
  // A draft that was removed meanwhile; the second pass finds what is really wrong.
  const bool vanished = !batches && (batches.error().error.code == errc::authority_not_found ||
                                     batches.error().error.code == errc::authority_leaves_damaged);
  return vanished ? Outcome<void>{} : batches;
}

Outcome<void> StoreCopy::copy_rest() {
  DAYMARK_CHECK(copy_tables());
  DAYMARK_CHECK(copy_batches());
  DAYMARK_CHECK(copy_requests());
  DAYMARK_CHECK(copy_log());
  DAYMARK_TRY(const std::string grants, from_.grants());
  return to_.put_grants(grants);
}

Outcome<void> StoreCopy::copy_public_orders() {
  const store::TakeRow copy = row_copier(orders_table, to_);
  std::int64_t last = 0;
  DAYMARK_CHECK(from_.each_row(orders_table.select() + " WHERE proof IS NOT NULL ORDER BY number",
                               {}, [&](const store::Columns& row) -> Outcome<void> {
                                 DAYMARK_TRY(const std::int64_t number, row.integer(0));
                                 if (number != last + 1)
                                   orders_left_.emplace_back(last, number - 1);
                                 last = number;
                                 return copy(row);
                               }));
  orders_left_.emplace_back(last, std::numeric_limits<std::int64_t>::max());
  return to_.flush();
}

Outcome<void> StoreCopy::copy_tables() {
  const std::string between = orders_table.select() + " WHERE number > $1 AND number <= $2";
  for (const auto& [after, last] : orders_left_)
    DAYMARK_CHECK(from_.each_row(between, {after, last}, row_copier(orders_table, to_)));
  for (const RecordTable& table : other_tables)
    DAYMARK_CHECK(from_.each_row(table.select(), {}, row_copier(table, to_)));
  DAYMARK_CHECK(to_.flush());
  for (const RecordTable& table : other_tables)
    DAYMARK_CHECK(compare_rows(from_, to_, table));
  return compare_rows(from_, to_, orders_table);
}

Outcome<void> StoreCopy::copy_batches() {
  DAYMARK_TRY(const std::vector<Digest> roots, from_.leaves().roots());
  DAYMARK_TRY(const std::vector<Digest> arrived, to_.leaves().roots());
  for (const Digest& root : roots) {
    if (!std::ranges::binary_search(arrived, root)) DAYMARK_CHECK(copy_batch(root));
  }
  return {};
}

/// Reading checks every leaf against the root, and writing computes the root anew.
Outcome<void> StoreCopy::copy_batch(const Digest& root) {
  constexpr std::uint64_t leaves_at_once = 4096;
  DAYMARK_TRY(const std::optional<BatchFacts> facts, from_.leaves().find(root));
  if (!facts) return refuse(errc::authority_not_found, to_hex(root));
  DAYMARK_TRY(const auto writer, to_.leaves().begin());
  for (std::uint64_t copied = 0; copied < facts->leaves;) {
    DAYMARK_TRY(const LeafList leaves, from_.leaves().page(root, {copied, leaves_at_once}));
    if (leaves.empty()) break;
    for (const std::vector<Byte>& leaf : leaves)
      DAYMARK_CHECK(writer->add(leaf));
    copied += leaves.size();
  }
  DAYMARK_TRY(const order::BatchContent written, writer->finish(facts->slots, facts->until));
  if (written.root != root) return refuse(errc::authority_leaves_damaged, to_hex(root));
  return {};
}

Outcome<void> StoreCopy::copy_requests() {
  std::vector<SlotRequest> group;
  std::deque<std::vector<Byte>> messages;
  DAYMARK_CHECK(from_.each_request([&](const SlotRequest& request) -> Outcome<void> {
    messages.emplace_back(request.message.begin(), request.message.end());
    group.push_back({request.slot, request.facts, messages.back()});
    if (group.size() < renewal_group_max) return {};
    Outcome<void> put = to_.put_requests(group);
    group.clear();
    messages.clear();
    return put;
  }));
  return group.empty() ? Outcome<void>{} : to_.put_requests(group);
}

Outcome<void> StoreCopy::copy_full_tiles() {
  DAYMARK_TRY(const TreeSize folded, folded_size(from_.log()));
  for (const tlog::TileId& tile : tlog::new_tiles(tiles_copied_, folded)) {
    if (tile.width == tlog::tile_width) DAYMARK_CHECK(copy_log_file(tlog::tile_path(tile)));
  }
  tiles_copied_ = folded;
  return {};
}

/// Readers of earlier checkpoints need the narrower tiles too (C2SP tlog-tiles, Partial Tiles).
Outcome<void> StoreCopy::copy_partial_tiles() {
  for (tlog::TileId tile : tlog::new_tiles({0}, tiles_copied_)) {
    for (; tile.width % tlog::tile_width != 0; --tile.width) {
      const std::string name = tlog::tile_path(tile);
      if (from_.log().exists(name)) DAYMARK_CHECK(copy_log_file(name));
    }
  }
  return {};
}

Outcome<void> StoreCopy::copy_log() {
  for (const char* const name : {folded_head_name, "head.seen", "checkpoint"}) {
    if (from_.log().exists(name)) DAYMARK_CHECK(copy_log_file(name));
  }
  DAYMARK_TRY(const std::vector<std::string> segments, from_.log().list("journal"));
  for (const std::string& segment : segments)
    DAYMARK_CHECK(copy_log_file("journal/" + segment));
  DAYMARK_CHECK(copy_full_tiles());
  DAYMARK_CHECK(copy_partial_tiles());
  return to_.log().sync();
}

Outcome<void> StoreCopy::copy_log_file(const std::string& name) {
  DAYMARK_TRY(const std::vector<Byte> content, from_.log().read(name));
  return to_.log().write_soon(name, content);
}

namespace {

Outcome<std::unique_ptr<MoveEnd>> end_at(const std::string& place) {
  // A mistyped URL must not be taken for a directory, because it may contain a password.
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

/// The state is checked before locking, because the lock would block a fleet in that store.
Outcome<void> claim(MoveEnd& to, const std::string& move) {
  DAYMARK_CHECK(check_free(to));
  DAYMARK_CHECK(to.exclude_writers());
  DAYMARK_CHECK(check_free(to));
  DAYMARK_CHECK(to.set_state({Residence::arriving, move}));
  DAYMARK_CHECK(to.clear());
  return to.open();
}

/// The source changes first, so the fleet is briefly in neither store, but never in both.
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

/// Returns whether the fleet has already left for this destination, and if so completes that move.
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
