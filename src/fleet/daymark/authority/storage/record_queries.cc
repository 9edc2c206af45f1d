#include <algorithm>
#include <cstdint>
#include <utility>

#include "daymark/authority/storage/record_queries_internal.h"
#include "daymark/cbor/items.h"

namespace daymark::authority::sql {

namespace {

using store::Columns;

constexpr std::string_view order_columns =
    "SELECT hash, kind, file, submitted, log_index, proof, logged_at, binds_at FROM orders ";

constexpr std::string_view finding_columns =
    "SELECT hash, file, log_index, proof, logged_at FROM findings ";

constexpr std::string_view batch_columns =
    "SELECT hash, root, batches.number, leaves, slots, proof IS NOT NULL, coalesce(logged_at, 0) "
    "FROM batches JOIN orders USING(hash) ";

constexpr std::string_view appeal_columns =
    "SELECT hash, order_hash, envelope, log_index, proof, logged_at FROM appeals ";

constexpr std::string_view chip_columns =
    "SELECT chip, key, slot, model, serial, released FROM chips ";

constexpr std::string_view held_columns =
    "SELECT chip, key, slot, model, serial, released, head_seq, head_hash FROM chips ";

Result<StoredOrder> read_order(const Columns& row) {
  StoredOrder out;
  DAYMARK_TRY(out.hash, row.array<32>(0));
  DAYMARK_TRY(const std::int64_t kind, row.integer(1));
  out.kind = static_cast<order::OrderKind>(kind);
  DAYMARK_TRY(const ByteView file, row.bytes(2));
  out.file = cbor::owned(file);
  DAYMARK_TRY(out.submitted.value, row.integer(3));
  if (row.is_null(4)) return out;
  Publication publication;
  DAYMARK_TRY(publication.index.value, row.unsigned_integer(4));
  DAYMARK_TRY(const std::string_view proof, row.text(5));
  publication.proof = proof;
  DAYMARK_TRY(publication.logged_at.value, row.integer(6));
  DAYMARK_TRY(publication.binds_at.value, row.integer(7));
  out.publication = std::move(publication);
  return out;
}

Result<ChipRecord> read_chip(const Columns& row) {
  ChipRecord out;
  DAYMARK_TRY(out.chip.bytes, row.array<16>(0));
  DAYMARK_TRY(out.key.bytes, row.array<32>(1));
  DAYMARK_TRY(out.slot, row.unsigned_integer(2));
  DAYMARK_TRY(const std::string_view model, row.text(3));
  DAYMARK_TRY(const std::string_view serial, row.text(4));
  DAYMARK_TRY(const std::int64_t released, row.integer(5));
  out.model = model;
  out.serial = serial;
  out.released = released != 0;
  return out;
}

Result<HeldChip> read_held(const Columns& row) {
  HeldChip out;
  DAYMARK_TRY(out.chip, read_chip(row));
  if (row.is_null(6)) return out;
  DAYMARK_TRY(out.head.seq, row.unsigned_integer(6));
  DAYMARK_TRY(out.head.hash, row.array<32>(7));
  return out;
}

Result<IssuedBatch> read_batch(const Columns& row) {
  IssuedBatch out;
  DAYMARK_TRY(out.order, row.array<32>(0));
  DAYMARK_TRY(out.place.root, row.array<32>(1));
  DAYMARK_TRY(out.place.number, row.unsigned_integer(2));
  DAYMARK_TRY(out.place.leaves, row.unsigned_integer(3));
  DAYMARK_TRY(out.place.slots, row.unsigned_integer(4));
  DAYMARK_TRY(const std::int64_t has_proof, row.integer(5));
  out.is_public = has_proof != 0;
  DAYMARK_TRY(out.logged_at.value, row.integer(6));
  return out;
}

Result<StoredAppeal> read_appeal_row(const Columns& row) {
  StoredAppeal out;
  DAYMARK_TRY(out.hash, row.array<32>(0));
  DAYMARK_TRY(out.order, row.array<32>(1));
  DAYMARK_TRY(const ByteView envelope, row.bytes(2));
  DAYMARK_TRY(out.index.value, row.unsigned_integer(3));
  DAYMARK_TRY(const std::string_view proof, row.text(4));
  DAYMARK_TRY(out.logged_at.value, row.integer(5));
  out.envelope = cbor::owned(envelope);
  out.proof = proof;
  return out;
}

Result<StoredFinding> read_finding_row(const Columns& row) {
  StoredFinding out;
  DAYMARK_TRY(out.hash, row.array<32>(0));
  DAYMARK_TRY(const ByteView file, row.bytes(1));
  DAYMARK_TRY(out.index.value, row.unsigned_integer(2));
  DAYMARK_TRY(const std::string_view proof, row.text(3));
  DAYMARK_TRY(out.logged_at.value, row.integer(4));
  out.file = cbor::owned(file);
  out.proof = proof;
  return out;
}

Result<Document> read_document(const Columns& row) {
  Document out;
  DAYMARK_TRY(const std::int64_t kind, row.integer(0));
  out.kind = static_cast<DocumentKind>(kind);
  DAYMARK_TRY(out.chip.bytes, row.array<16>(1));
  DAYMARK_TRY(const ByteView subject, row.bytes(2));
  DAYMARK_TRY(const ByteView body, row.bytes(3));
  DAYMARK_TRY(out.received.value, row.integer(4));
  out.subject = cbor::owned(subject);
  out.body = cbor::owned(body);
  return out;
}

Result<order::StreamHead> read_head(const Columns& row) {
  order::StreamHead out;
  DAYMARK_TRY(out.seq, row.unsigned_integer(0));
  DAYMARK_TRY(out.hash, row.array<32>(1));
  return out;
}

/// Caps a count to the databases' integer range. No list is longer than that.
std::int64_t bounded(std::uint64_t count) {
  return static_cast<std::int64_t>(std::min<std::uint64_t>(count, INT64_MAX));
}

template <class T>
std::optional<T> first_of(std::vector<T> found) {
  return found.empty() ? std::nullopt : std::optional<T>(std::move(found.front()));
}

template <class T>
store::TakeRow append_rows(std::vector<T>& out, Result<T> (*read)(const Columns&)) {
  return [&out, read](const Columns& row) -> Outcome<void> {
    DAYMARK_TRY(T item, read(row));
    out.push_back(std::move(item));
    return {};
  };
}

}  // namespace

template <class T>
Outcome<std::vector<T>> RecordQueries::list(std::string_view query,
                                            std::initializer_list<store::Value> values,
                                            Result<T> (*read)(const Columns&)) {
  std::vector<T> out;
  DAYMARK_CHECK(each(query, values, append_rows(out, read)));
  return out;
}

Outcome<std::vector<StoredOrder>> RecordQueries::select_orders(
    std::string_view clauses, std::initializer_list<store::Value> values) {
  return list<StoredOrder>(std::string(order_columns).append(clauses), values, read_order);
}

Outcome<std::uint64_t> RecordQueries::counted(std::string_view query) {
  std::uint64_t out = 0;
  DAYMARK_CHECK(each(query, {}, [&](const Columns& row) -> Outcome<void> {
    if (row.is_null(0)) return {};
    DAYMARK_TRY(out, row.unsigned_integer(0));
    return {};
  }));
  return out;
}

Outcome<std::optional<IssuedBatch>> RecordQueries::batch(const Digest& root) {
  static const std::string query =
      std::string(batch_columns) + "WHERE root = $1 ORDER BY orders.number LIMIT 1";
  DAYMARK_TRY(auto found, list<IssuedBatch>(query, {ByteView(root)}, read_batch));
  return first_of(std::move(found));
}

Outcome<std::vector<IssuedBatch>> RecordQueries::batches(const BatchQuery& query) {
  static const std::string text = std::string(batch_columns) +
                                  "WHERE batches.number < $1 AND slots > $2 AND proof IS NOT NULL "
                                  "ORDER BY batches.number DESC LIMIT $3";
  return list<IssuedBatch>(text, {bounded(query.before), bounded(query.slot), bounded(query.limit)},
                           read_batch);
}

Outcome<std::uint64_t> RecordQueries::last_batch_number() {
  return counted("SELECT max(number) FROM batches");
}

Outcome<std::optional<StoredOrder>> RecordQueries::order(const Digest& hash) {
  DAYMARK_TRY(auto found, select_orders("WHERE hash = $1", {ByteView(hash)}));
  return first_of(std::move(found));
}

Outcome<std::vector<StoredOrder>> RecordQueries::orders() {
  return select_orders("ORDER BY number");
}

Outcome<std::vector<StoredOrder>> RecordQueries::orders_page(const Page& page) {
  // Numbers are given from 1 on without gaps: no order is ever taken away.
  return select_orders("WHERE number > $1 ORDER BY number LIMIT $2",
                       {bounded(page.after), bounded(page.limit)});
}

Outcome<std::vector<StoredOrder>> RecordQueries::binding_orders() {
  // Their kinds have the higher numbers; a literal lets the planner see how few they are.
  static_assert(static_cast<int>(order::OrderKind::license) == 2);
  return select_orders("WHERE kind > 2 ORDER BY number");
}

Outcome<std::vector<StoredOrder>> RecordQueries::pending_orders() {
  return select_orders("WHERE proof IS NULL ORDER BY number");
}

Outcome<std::vector<StoredOrder>> RecordQueries::stream_after(const StreamPlace& after) {
  return select_orders("JOIN places USING(hash) WHERE chip = $1 AND seq > $2 ORDER BY seq",
                       {chip_key(after.chip), after.seq});
}

Outcome<std::optional<StoredOrder>> RecordQueries::order_at(const StreamPlace& place) {
  DAYMARK_TRY(auto found, select_orders("JOIN places USING(hash) WHERE chip = $1 AND seq = $2",
                                        {chip_key(place.chip), bounded(place.seq)}));
  return first_of(std::move(found));
}

Outcome<order::StreamHead> RecordQueries::head(const std::optional<ChipId>& chip) {
  DAYMARK_TRY(const auto found,
              list<order::StreamHead>(
                  "SELECT seq, hash FROM places WHERE chip = $1 ORDER BY seq DESC LIMIT 1",
                  {chip_key(chip)}, read_head));
  return found.empty() ? order::StreamHead{} : found.front();
}

Outcome<std::vector<StoredAppeal>> RecordQueries::appeals(const Digest& order) {
  static const std::string query =
      std::string(appeal_columns) + "WHERE order_hash = $1 ORDER BY number";
  return list<StoredAppeal>(query, {ByteView(order)}, read_appeal_row);
}

Outcome<std::vector<StoredAppeal>> RecordQueries::all_appeals() {
  static const std::string query = std::string(appeal_columns) + "ORDER BY number";
  return list<StoredAppeal>(query, {}, read_appeal_row);
}

Outcome<std::optional<StoredFinding>> RecordQueries::finding(const Digest& hash) {
  static const std::string query = std::string(finding_columns) + "WHERE hash = $1";
  DAYMARK_TRY(auto found, list<StoredFinding>(query, {ByteView(hash)}, read_finding_row));
  return first_of(std::move(found));
}

Outcome<std::vector<StoredFinding>> RecordQueries::findings_page(const Page& page) {
  // Numbered as orders are.
  static const std::string query =
      std::string(finding_columns) + "WHERE number > $1 ORDER BY number LIMIT $2";
  return list<StoredFinding>(query, {bounded(page.after), bounded(page.limit)}, read_finding_row);
}

Outcome<std::string> RecordQueries::cosigned_head(const std::string& origin) {
  std::string out;
  DAYMARK_CHECK(each("SELECT checkpoint FROM cosigned_heads WHERE origin = $1", {origin},
                     [&](const Columns& row) -> Outcome<void> {
                       DAYMARK_TRY(out, row.text(0));
                       return {};
                     }));
  return out;
}

Outcome<std::optional<ChipRecord>> RecordQueries::chip(const ChipId& id) {
  static const std::string query = std::string(chip_columns) + "WHERE chip = $1";
  DAYMARK_TRY(auto found, list<ChipRecord>(query, {id.view()}, read_chip));
  return first_of(std::move(found));
}

Outcome<std::optional<ChipRecord>> RecordQueries::chip_of_key(const KeyId& key) {
  static const std::string query =
      std::string(chip_columns) + "WHERE key_id = $1 ORDER BY slot LIMIT 1";
  DAYMARK_TRY(auto found, list<ChipRecord>(query, {key.view()}, read_chip));
  return first_of(std::move(found));
}

Outcome<std::uint64_t> RecordQueries::chip_count() {
  // Slots have no gaps, and the highest is the end of an index.
  return counted("SELECT max(slot) + 1 FROM chips");
}

Outcome<RecordCounts> RecordQueries::counts() {
  RecordCounts out;
  DAYMARK_TRY(out.chips, counted("SELECT count(*) FROM chips"));
  DAYMARK_TRY(out.chips_released, counted("SELECT count(*) FROM chips WHERE released"));
  DAYMARK_TRY(out.orders_pending, counted("SELECT count(*) FROM orders WHERE proof IS NULL"));
  DAYMARK_CHECK(each("SELECT kind, count(*) FROM orders GROUP BY kind", {},
                     [&](const Columns& row) -> Outcome<void> {
                       DAYMARK_TRY(const std::uint64_t kind, row.unsigned_integer(0));
                       DAYMARK_TRY(const std::uint64_t count, row.unsigned_integer(1));
                       if (kind < out.orders.size()) out.orders[kind] = count;
                       return {};
                     }));
  return out;
}

Outcome<std::vector<ChipRecord>> RecordQueries::chips() {
  static const std::string query = std::string(chip_columns) + "ORDER BY slot";
  return list<ChipRecord>(query, {}, read_chip);
}

Outcome<std::vector<ChipRecord>> RecordQueries::chips_page(const Page& page) {
  static const std::string query =
      std::string(chip_columns) + "WHERE slot >= $1 ORDER BY slot LIMIT $2";
  return list<ChipRecord>(query, {bounded(page.after), bounded(page.limit)}, read_chip);
}

Outcome<std::vector<HeldChip>> RecordQueries::held_page(const Page& page) {
  static const std::string query =
      std::string(held_columns) + "WHERE slot >= $1 ORDER BY slot LIMIT $2";
  return list<HeldChip>(query, {bounded(page.after), bounded(page.limit)}, read_held);
}

Outcome<std::vector<Document>> RecordQueries::documents(DocumentKind kind, const ChipId& chip) {
  return list<Document>(
      "SELECT kind, chip, subject, body, received FROM documents "
      "WHERE kind = $1 AND chip = $2 ORDER BY number",
      {static_cast<int>(kind), chip.view()}, read_document);
}

Outcome<std::vector<Document>> RecordQueries::documents_of_all(DocumentKind kind) {
  return list<Document>(
      "SELECT kind, chip, subject, body, received FROM documents WHERE kind = $1 ORDER BY number",
      {static_cast<int>(kind)}, read_document);
}

Outcome<std::vector<ChipRecord>> RecordQueries::find_chips(const ChipSearch& search) {
  static const std::string query =
      std::string(chip_columns) +
      "WHERE (serial = $1 AND length(serial) > 0) OR chip BETWEEN $2 AND $3 ORDER BY slot LIMIT $4";
  // Without IDs the range is empty, because it ends before it starts.
  const auto [first, last] = search.ids.value_or(std::pair(ChipId{{1}}, ChipId{}));
  return list<ChipRecord>(
      query, {std::string_view(search.serial), first.view(), last.view(), bounded(search.limit)},
      read_chip);
}

Outcome<std::vector<Document>> RecordQueries::find_documents(DocumentKind kind,
                                                             std::string_view prefix,
                                                             std::uint64_t limit) {
  const std::string end = std::string(prefix) + '\xFF';
  return list<Document>(
      "SELECT kind, chip, subject, body, received FROM documents "
      "WHERE kind = $1 AND body >= $2 AND body < $3 ORDER BY number LIMIT $4",
      {static_cast<int>(kind), bytes_of(prefix), bytes_of(end), bounded(limit)}, read_document);
}

Outcome<std::vector<HeldChip>> RecordQueries::chips_among(std::span<const ChipId> ids) {
  std::vector<HeldChip> out;
  if (ids.empty()) return out;
  DAYMARK_CHECK(
      each_among(std::string(held_columns) + "WHERE chip = ", ids, append_rows(out, read_held)));
  return out;
}

Outcome<std::vector<Document>> RecordQueries::documents_among(DocumentKind kind,
                                                              std::span<const ChipId> ids) {
  std::vector<Document> out;
  if (ids.empty()) return out;
  const std::string query =
      "SELECT kind, chip, subject, body, received FROM documents WHERE kind = " +
      std::to_string(static_cast<int>(kind)) + " AND chip = ";
  DAYMARK_CHECK(each_among(query, ids, append_rows(out, read_document)));
  return out;
}

Outcome<std::vector<Document>> RecordQueries::documents_in(const DocumentRange& range) {
  return list<Document>(
      "SELECT kind, chip, subject, body, received FROM documents "
      "WHERE kind = $1 AND chip = $2 AND subject BETWEEN $3 AND $4 ORDER BY subject LIMIT $5",
      {static_cast<int>(range.kind), range.chip.view(), ByteView(range.first), ByteView(range.last),
       bounded(range.limit)},
      read_document);
}

Outcome<std::uint64_t> RecordQueries::appeal_count() {
  return counted("SELECT max(number) FROM appeals");
}

}  // namespace daymark::authority::sql
