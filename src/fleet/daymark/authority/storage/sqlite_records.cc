#include "daymark/authority/storage/sqlite_records.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <utility>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/record_queries_internal.h"
#include "daymark/base/mutex.h"
#include "daymark/cbor/items.h"
#include "daymark/order/leaf.h"
#include "daymark/order/order_file.h"
#include "daymark/store/errors.h"
#include "daymark/store/pool.h"
#include "daymark/store/sqlite.h"

namespace daymark::authority {

namespace {

// What takes a database of a former version more than SQL.

/// Leaves stood in the database up to this version.
constexpr std::size_t leaves_in_database = 7;

using store::Database;
using store::Row;

/// A list of leaves as databases before version 7 kept it: a CBOR array without a bound of pages.
Result<LeafList> read_old_list(ByteView bytes) {
  constexpr std::size_t leaves_max = 1'000'000;
  cbor::Reader reader(bytes);
  DAYMARK_TRY(LeafList out, cbor::read_byte_strings(reader, leaves_max, order::leaf_size_max));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Outcome<void> fill_key_ids(Database& db) {
  std::vector<crypto::PublicKey> keys;
  DAYMARK_CHECK(db.each("SELECT key FROM chips WHERE key_id IS NULL", {},
                        [&](const Row& row) -> Outcome<void> {
                          DAYMARK_TRY(const auto bytes, row.array<32>(0));
                          keys.push_back({bytes});
                          return {};
                        }));
  DAYMARK_TRY(store::Transaction work, db.begin());
  for (const crypto::PublicKey& key : keys) {
    const KeyId id = crypto::key_id(key);
    DAYMARK_CHECK(
        db.run("UPDATE chips SET key_id = ? WHERE key = ?", {id.view(), ByteView(key.bytes)}));
  }
  return work.commit();
}

/// Order files of licences whose batch is not known yet, oldest first.
Outcome<std::vector<std::vector<Byte>>> licence_files(Database& db) {
  std::vector<std::vector<Byte>> out;
  DAYMARK_CHECK(
      db.each("SELECT file FROM orders WHERE kind = ? "
              "AND hash NOT IN (SELECT hash FROM batches) ORDER BY number",
              {static_cast<int>(order::OrderKind::license)}, [&](const Row& row) -> Outcome<void> {
                DAYMARK_TRY(const ByteView file, row.bytes(0));
                out.emplace_back(file.begin(), file.end());
                return {};
              }));
  return out;
}

Outcome<LeafList> old_leaves(Database& db, const Digest& root) {
  LeafList out;
  DAYMARK_CHECK(db.first("SELECT leaves FROM drafts WHERE root = ?", {ByteView(root)},
                         [&](const Row& row) -> Outcome<void> {
                           DAYMARK_TRY(const ByteView bytes, row.bytes(0));
                           DAYMARK_TRY(out, about(read_old_list(bytes), "leaves"));
                           return {};
                         }));
  return out;
}

/// One more than the highest slot of the chips that have a leaf.
Outcome<std::uint64_t> slots_of(Database& db, const LeafList& leaves) {
  std::uint64_t out = leaves.size();
  const auto leaf = std::make_unique<order::Leaf>();
  for (const std::vector<Byte>& encoded : leaves) {
    DAYMARK_TRY(*leaf, about(order::parse_leaf(encoded), "leaf"));
    DAYMARK_TRY(const std::int64_t slot,
                db.number("SELECT slot FROM chips WHERE chip = ?", {leaf->chip.view()}));
    out = std::max(out, static_cast<std::uint64_t>(slot) + 1);
  }
  return out;
}

Outcome<void> move_batch(Database& db, LeafArchive& archive, ByteView encoded) {
  DAYMARK_TRY(const order::OrderFile file, about(order::parse_order_file(encoded), "order"));
  DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "order"));
  DAYMARK_TRY(const LeafList leaves, old_leaves(db, order.batch_root));
  DAYMARK_TRY(const std::unique_ptr<LeafWriter> writer, archive.begin());
  for (const std::vector<Byte>& leaf : leaves)
    DAYMARK_CHECK(writer->add(leaf));
  DAYMARK_TRY(const std::uint64_t slots, slots_of(db, leaves));
  DAYMARK_TRY(const order::BatchContent written, writer->finish(slots, order.expires));
  if (written.root != order.batch_root) return refuse(errc::store_corrupt, db.path(), "leaves");
  DAYMARK_CHECK(
      db.run("INSERT INTO batches(hash, root, number, leaves, slots) "
             "VALUES(?, ?, ?, ?, ?)",
             {ByteView(order.hash), ByteView(order.batch_root), order.seq, written.leaves, slots}));
  return {};
}

/// Fills what version 7 added: ids of keys; and moves the leaves of accepted batches to `archive`,
/// without which a database that has such leaves is refused. May run again after a crash. Errors:
/// errc::store_*, errc::file_*, those of parse_order.
Outcome<void> move_leaves(Database& db, LeafArchive* archive) {
  DAYMARK_CHECK(fill_key_ids(db));
  DAYMARK_TRY(const auto files, licence_files(db));
  if (files.empty()) return {};
  if (archive == nullptr)
    return refuse(errc::store_schema, db.path(), "its licence leaves need an archive");
  for (const std::vector<Byte>& file : files)
    DAYMARK_CHECK(move_batch(db, *archive, file));
  return {};
}

using sql::chip_key;
using store::Database;
using store::Transaction;

constexpr std::array<std::string_view, 11> schema{R"sql(
CREATE TABLE orders(
  number INTEGER PRIMARY KEY, hash BLOB NOT NULL UNIQUE, kind INTEGER NOT NULL, file BLOB NOT NULL,
  log_index INTEGER, proof TEXT, logged_at INTEGER, binds_at INTEGER);
CREATE TABLE places(
  chip BLOB NOT NULL, seq INTEGER NOT NULL, hash BLOB NOT NULL REFERENCES orders(hash),
  PRIMARY KEY(chip, seq)) WITHOUT ROWID;
CREATE TABLE chips(
  chip BLOB PRIMARY KEY, key BLOB NOT NULL, slot INTEGER NOT NULL UNIQUE, model TEXT NOT NULL,
  serial TEXT NOT NULL, released INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE requests(chip BLOB PRIMARY KEY, request BLOB NOT NULL) WITHOUT ROWID;
CREATE TABLE drafts(root BLOB PRIMARY KEY, leaves BLOB NOT NULL) WITHOUT ROWID;
CREATE TABLE leaves(
  chip BLOB PRIMARY KEY, batch BLOB NOT NULL, leaf BLOB NOT NULL, place INTEGER NOT NULL,
  path BLOB NOT NULL) WITHOUT ROWID;
CREATE TABLE documents(
  number INTEGER PRIMARY KEY, kind INTEGER NOT NULL, chip BLOB NOT NULL, subject BLOB NOT NULL,
  body BLOB NOT NULL, received INTEGER NOT NULL, UNIQUE(kind, chip, subject));
)sql",
                                                  R"sql(
CREATE INDEX pending ON orders(number) WHERE proof IS NULL;
CREATE TABLE cosigned_heads(
  origin TEXT PRIMARY KEY, checkpoint TEXT NOT NULL) WITHOUT ROWID;
)sql",
                                                  R"sql(
CREATE TABLE issued_leaves(
  number INTEGER PRIMARY KEY, chip BLOB NOT NULL, batch BLOB NOT NULL, leaf BLOB NOT NULL,
  place INTEGER NOT NULL, path BLOB NOT NULL, UNIQUE(chip, batch));
INSERT INTO issued_leaves(chip, batch, leaf, place, path)
  SELECT chip, batch, leaf, place, path FROM leaves;
DROP TABLE leaves;
CREATE INDEX leaves_of_chip ON issued_leaves(chip, number);
)sql",
                                                  R"sql(
CREATE TABLE appeals(
  number INTEGER PRIMARY KEY, hash BLOB NOT NULL UNIQUE, order_hash BLOB NOT NULL,
  envelope BLOB NOT NULL, log_index INTEGER NOT NULL, proof TEXT NOT NULL,
  logged_at INTEGER NOT NULL);
CREATE INDEX appeals_of_order ON appeals(order_hash, number);
)sql",
                                                  R"sql(
CREATE TABLE probes(one INTEGER PRIMARY KEY, at INTEGER NOT NULL);
)sql",
                                                  R"sql(
ALTER TABLE orders ADD COLUMN submitted INTEGER NOT NULL DEFAULT 0;
)sql",
                                                  R"sql(
CREATE TABLE batches(
  hash BLOB PRIMARY KEY REFERENCES orders(hash), root BLOB NOT NULL, number INTEGER NOT NULL,
  leaves INTEGER NOT NULL, slots INTEGER NOT NULL) WITHOUT ROWID;
CREATE INDEX batches_by_number ON batches(number);
CREATE INDEX batches_by_root ON batches(root);
ALTER TABLE chips ADD COLUMN key_id BLOB;
CREATE INDEX chips_by_key ON chips(key_id);
)sql",
                                                  R"sql(
DROP TABLE drafts;
DROP TABLE issued_leaves;
)sql",
                                                  // Requests have a book of their own.
                                                  R"sql(
DROP TABLE requests;
)sql",
                                                  R"sql(
CREATE TABLE findings(
  number INTEGER PRIMARY KEY, hash BLOB NOT NULL UNIQUE, file BLOB NOT NULL,
  log_index INTEGER NOT NULL, proof TEXT NOT NULL, logged_at INTEGER NOT NULL);
)sql",
                                                  // A batch walks all chips by slot: they lie in
                                                  // that order, each with the head of its stream.
                                                  R"sql(
CREATE TABLE held(
  slot INTEGER PRIMARY KEY, chip BLOB NOT NULL UNIQUE, key BLOB NOT NULL, model TEXT NOT NULL,
  serial TEXT NOT NULL, released INTEGER NOT NULL, key_id BLOB, head_seq INTEGER, head_hash BLOB);
INSERT INTO held
  SELECT slot, chip, key, model, serial, released, key_id,
    (SELECT max(seq) FROM places WHERE places.chip = chips.chip),
    (SELECT hash FROM places WHERE places.chip = chips.chip ORDER BY seq DESC LIMIT 1)
  FROM chips ORDER BY slot;
DROP TABLE chips;
ALTER TABLE held RENAME TO chips;
CREATE INDEX chips_by_key ON chips(key_id);
CREATE INDEX released_chips ON chips(slot) WHERE released;
CREATE INDEX orders_by_kind ON orders(kind);
)sql"};

class SqliteRecords final : public sql::RecordQueries {
 public:
  explicit SqliteRecords(Database database) : path_(database.path()), db_(std::move(database)) {}

  Outcome<void> write_together(const Writes& writes) override {
    const RecursiveMutexLock lock(write_mutex_);
    DAYMARK_TRY(Work work, begin());
    is_grouping_ = true;
    const Outcome<void> written = writes(*this);
    is_grouping_ = !work.transaction;
    DAYMARK_CHECK(written);
    return work.commit();
  }

  Outcome<void> add_order(const StoredOrder& order, std::span<const StreamPlace> places) override {
    const RecursiveMutexLock lock(write_mutex_);
    DAYMARK_TRY(Work work, begin());
    DAYMARK_CHECK(insert(order));
    for (const StreamPlace& place : places) {
      DAYMARK_TRY(const std::int64_t taken,
                  db_.number("SELECT count(*) FROM places WHERE chip = ? AND seq = ?",
                             {chip_key(place.chip), place.seq}));
      if (taken != 0) return refuse(errc::authority_stream_taken, "order");
      DAYMARK_CHECK(put_place(order.hash, place));
    }
    return work.commit();
  }

  Outcome<void> put_places(const Digest& order, std::span<const StreamPlace> places) override {
    const RecursiveMutexLock lock(write_mutex_);
    DAYMARK_TRY(Work work, begin());
    for (const StreamPlace& place : places)
      DAYMARK_CHECK(put_place(order, place));
    return work.commit();
  }

  Outcome<void> cut_stream(const StreamPlace& from) override {
    const RecursiveMutexLock lock(write_mutex_);
    DAYMARK_TRY(Work work, begin());
    const ByteView chip = chip_key(from.chip);
    DAYMARK_CHECK(run("DELETE FROM places WHERE chip = ? AND seq >= ?", {chip, from.seq}));
    DAYMARK_CHECK(
        run("UPDATE chips SET head_seq = (SELECT max(seq) FROM places WHERE chip = ?1), "
            "head_hash = (SELECT hash FROM places WHERE chip = ?1 ORDER BY seq DESC LIMIT 1) "
            "WHERE chip = ?1",
            {chip}));
    return work.commit();
  }

  Outcome<void> add_licence(const StoredOrder& order, const BatchPlace& batch) override {
    const RecursiveMutexLock lock(write_mutex_);
    DAYMARK_TRY(Work work, begin());
    DAYMARK_CHECK(insert(order));
    DAYMARK_TRY(const std::int64_t taken,
                db_.number("SELECT count(*) FROM batches WHERE number = ?", {batch.number}));
    if (taken != 0) return refuse(errc::authority_stream_taken, "order");
    DAYMARK_CHECK(db_.run(
        "INSERT INTO batches(hash, root, number, leaves, slots) "
        "VALUES(?, ?, ?, ?, ?)",
        {ByteView(order.hash), ByteView(batch.root), batch.number, batch.leaves, batch.slots}));
    return work.commit();
  }

  Outcome<void> publish_order(const Digest& hash, const Publication& publication) override {
    return run(
        "UPDATE orders SET log_index = ?, proof = ?, logged_at = ?, binds_at = ? "
        "WHERE hash = ? AND proof IS NULL",
        {publication.index.value, publication.proof, publication.logged_at.value,
         publication.binds_at.value, ByteView(hash)});
  }

  Outcome<void> add_appeal(const StoredAppeal& appeal) override {
    return run(
        "INSERT OR IGNORE INTO appeals(hash, order_hash, envelope, log_index, proof, logged_at) "
        "VALUES(?, ?, ?, ?, ?, ?)",
        {ByteView(appeal.hash), ByteView(appeal.order), ByteView(appeal.envelope),
         appeal.index.value, appeal.proof, appeal.logged_at.value});
  }

  Outcome<void> add_finding(const StoredFinding& finding) override {
    return run(
        "INSERT OR IGNORE INTO findings(hash, file, log_index, proof, logged_at) "
        "VALUES(?, ?, ?, ?, ?)",
        {ByteView(finding.hash), ByteView(finding.file), finding.index.value, finding.proof,
         finding.logged_at.value});
  }

  Outcome<void> put_cosigned_head(const std::string& origin,
                                  const std::string& checkpoint) override {
    return run("INSERT OR REPLACE INTO cosigned_heads VALUES(?, ?)", {origin, checkpoint});
  }

  Outcome<void> put_chip(const ChipRecord& chip) override {
    const KeyId key = crypto::key_id(chip.key);
    return run(
        "INSERT OR REPLACE INTO chips(chip, key, slot, model, serial, released, key_id, head_seq, "
        "head_hash) VALUES(?1, ?2, ?3, ?4, ?5, ?6, ?7, "
        "(SELECT max(seq) FROM places WHERE chip = ?1), "
        "(SELECT hash FROM places WHERE chip = ?1 ORDER BY seq DESC LIMIT 1))",
        {chip.chip.view(), ByteView(chip.key.bytes), chip.slot, chip.model, chip.serial,
         chip.released, key.view()});
  }

  /// Attestations are written most often, and nothing depends on their order. Keeping their row
  /// saves writing a page of the index for each.
  Outcome<void> put_document(const Document& document) override {
    return run(
        document.kind == DocumentKind::attestation
            ? "INSERT INTO documents(kind, chip, subject, body, received) VALUES(?, ?, ?, ?, ?) "
              "ON CONFLICT(kind, chip, subject) DO UPDATE "
              "SET body = excluded.body, received = excluded.received"
            : "INSERT OR REPLACE INTO documents(kind, chip, subject, body, received) "
              "VALUES(?, ?, ?, ?, ?)",
        {static_cast<int>(document.kind), document.chip.view(), ByteView(document.subject),
         ByteView(document.body), document.received.value});
  }

  Outcome<void> remove_document(const Document& document) override {
    return run("DELETE FROM documents WHERE kind = ? AND chip = ? AND subject = ?",
               {static_cast<int>(document.kind), document.chip.view(), ByteView(document.subject)});
  }

  Outcome<void> probe(UnixMillis now) override {
    return run("INSERT OR REPLACE INTO probes VALUES(1, ?)", {now.value});
  }

 private:
  using Readers = store::Pool<std::optional<Database>>;

  /// A transaction, unless write_together has begun one.
  struct Work {
    std::optional<Transaction> transaction;

    Outcome<void> commit() { return transaction ? transaction->commit() : Outcome<void>{}; }
  };

  Outcome<Work> begin() DAYMARK_REQUIRES(write_mutex_) {
    if (is_grouping_) return Work{std::nullopt};
    DAYMARK_TRY(Transaction transaction, db_.begin());
    return Work{std::move(transaction)};
  }

  Outcome<void> read(const std::function<Outcome<void>(Database&)>& query) {
    // No other connection can open a database in memory.
    if (path_ == ":memory:") {
      const RecursiveMutexLock lock(write_mutex_);
      return query(db_);
    }
    const Readers::Loan reader = readers_.borrow();
    if (!reader->has_value()) {
      DAYMARK_TRY(*reader, Database::open(path_, {.mode = store::OpenMode::read_only}));
    }
    return query(**reader);
  }

  /// Without a transaction, SQLite would lock the file for each chip.
  Outcome<void> each_among(const std::string& query, std::span<const ChipId> ids,
                           const store::TakeRow& take) override {
    const std::string for_one = query + "?";
    const Database::RowFunction take_row = take;
    return read([&](Database& reader) -> Outcome<void> {
      DAYMARK_CHECK(reader.run("BEGIN"));
      Outcome<void> out;
      for (std::size_t i = 0; out && i < ids.size(); ++i)
        out = reader.each(for_one, {ids[i].view()}, take_row);
      (void)reader.run("ROLLBACK");
      return out;
    });
  }

  Outcome<void> each(std::string_view query, std::initializer_list<store::Value> values,
                     const store::TakeRow& take) override {
    return read([&](Database& reader) { return reader.each(query, values, take); });
  }

  Outcome<void> insert(const StoredOrder& order) {
    return run("INSERT INTO orders(hash, kind, file, submitted) VALUES(?, ?, ?, ?)",
               {ByteView(order.hash), static_cast<int>(order.kind), ByteView(order.file),
                order.submitted.value});
  }

  /// Where another order has the place it stays as it is.
  Outcome<void> put_place(const Digest& order, const StreamPlace& place) {
    DAYMARK_CHECK(run("INSERT OR IGNORE INTO places(chip, seq, hash) VALUES(?, ?, ?)",
                      {chip_key(place.chip), place.seq, ByteView(order)}));
    return run(
        "UPDATE chips SET head_seq = ?2, head_hash = ?3 WHERE chip = ?1 AND "
        "coalesce(head_seq, 0) < ?2 AND "
        "(SELECT hash FROM places WHERE chip = ?1 AND seq = ?2) = ?3",
        {chip_key(place.chip), place.seq, ByteView(order)});
  }

  Outcome<void> run(std::string_view sql, std::initializer_list<store::Value> values) {
    const RecursiveMutexLock lock(write_mutex_);
    DAYMARK_CHECK(db_.run(sql, values));
    return {};
  }

  std::string path_;
  RecursiveMutex write_mutex_;  ///< SQLite has one writer.
  Database db_ DAYMARK_GUARDED_BY(write_mutex_);
  bool is_grouping_ DAYMARK_GUARDED_BY(write_mutex_) = false;
  Readers readers_{8};  ///< They close first, so that the writer can remove the write-ahead log.
};

}  // namespace

Outcome<std::unique_ptr<Records>> open_sqlite_records(const std::string& path,
                                                      LeafArchive* archive) {
  DAYMARK_TRY(Database database, Database::open(path));
  DAYMARK_TRY(const std::int64_t version, database.number("PRAGMA user_version"));
  if (std::cmp_less_equal(version, leaves_in_database)) {
    DAYMARK_CHECK(database.migrate(std::span(schema).first(leaves_in_database)));
    DAYMARK_CHECK(move_leaves(database, archive));
  }
  DAYMARK_CHECK(database.migrate(schema));
  return std::unique_ptr<Records>(std::make_unique<SqliteRecords>(std::move(database)));
}

}  // namespace daymark::authority
