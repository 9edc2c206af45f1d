#include "daymark/authority/postgres/records.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/storage/record_queries_internal.h"

namespace daymark::authority::postgres {

namespace {

using sql::chip_key;

constexpr auto stream_taken = static_cast<unsigned>(errc::authority_stream_taken);

/// Numbers have no gaps, which a sequence would leave; only the leader adds rows.
void insert_order(store::Pipeline& work, const StoredOrder& order) {
  work.add(
      "INSERT INTO orders(number, hash, kind, file, submitted) "
      "VALUES((SELECT coalesce(max(number), 0) + 1 FROM orders), $1, $2, $3, $4)",
      {ByteView(order.hash), static_cast<int>(order.kind), ByteView(order.file),
       order.submitted.value});
}

/// A chip's row repeats the head of its stream, for batches.
void copy_head(store::Pipeline& work, ByteView chip) {
  work.add(
      "UPDATE chips SET (head_seq, head_hash) = "
      "(SELECT seq, hash FROM places WHERE chip = $1 ORDER BY seq DESC LIMIT 1) WHERE chip = $1",
      {chip});
}

/// If another order has this position, the row is left unchanged.
void insert_place(store::Pipeline& work, const Digest& order, const StreamPlace& place) {
  work.add("INSERT INTO places(chip, seq, hash) VALUES($1, $2, $3) ON CONFLICT DO NOTHING",
           {chip_key(place.chip), place.seq, ByteView(order)});
  if (place.chip) copy_head(work, place.chip->view());
}

struct WriteGroup {
  store::Pipeline work;
  Writer writer = Writer::anybody;  ///< The strictest that any of the statements needs.
};

class PostgresRecords final : public sql::RecordQueries {
 public:
  explicit PostgresRecords(Session& session) : session_(session) {}

  Outcome<void> write_together(const Writes& writes) override {
    if (group_) return writes(*this);
    PostgresRecords gatherer(session_);
    gatherer.group_.emplace();
    DAYMARK_CHECK(writes(gatherer));
    if (gatherer.group_->work.statements().empty()) return {};
    return commit(begin(gatherer.group_->writer).append(std::move(gatherer.group_->work)));
  }

  Outcome<void> add_order(const StoredOrder& order, std::span<const StreamPlace> places) override {
    store::Pipeline work = begin(Writer::leader);
    insert_order(work, order);
    for (const StreamPlace& place : places) {
      work.add("SELECT refuse($3) FROM places WHERE chip = $1 AND seq = $2",
               {chip_key(place.chip), place.seq, stream_taken});
      insert_place(work, order.hash, place);
    }
    return commit(work);
  }

  Outcome<void> add_licence(const StoredOrder& order, const BatchPlace& batch) override {
    store::Pipeline work = begin(Writer::leader);
    insert_order(work, order);
    work.add("SELECT refuse($2) FROM batches WHERE number = $1", {batch.number, stream_taken});
    work.add("INSERT INTO batches(hash, root, number, leaves, slots) VALUES($1, $2, $3, $4, $5)",
             {ByteView(order.hash), ByteView(batch.root), batch.number, batch.leaves, batch.slots});
    return commit(work);
  }

  Outcome<void> put_places(const Digest& order, std::span<const StreamPlace> places) override {
    store::Pipeline work = begin(Writer::leader);
    for (const StreamPlace& place : places)
      insert_place(work, order, place);
    return commit(work);
  }

  Outcome<void> cut_stream(const StreamPlace& from) override {
    store::Pipeline work = begin(Writer::leader);
    work.add("DELETE FROM places WHERE chip = $1 AND seq >= $2", {chip_key(from.chip), from.seq});
    copy_head(work, chip_key(from.chip));
    return commit(work);
  }

  Outcome<void> publish_order(const Digest& hash, const Publication& publication) override {
    return write(Writer::leader,
                 "UPDATE orders SET log_index = $1, proof = $2, logged_at = $3, binds_at = $4 "
                 "WHERE hash = $5 AND proof IS NULL",
                 {publication.index.value, publication.proof, publication.logged_at.value,
                  publication.binds_at.value, ByteView(hash)});
  }

  Outcome<std::vector<StoredOrder>> binding_orders_since(std::int64_t changes) override {
    return select_orders(
        "WHERE hash = ANY (ARRAY(SELECT hash FROM order_changes WHERE change > $1)) ORDER BY "
        "number",
        {changes});
  }

  Outcome<void> add_appeal(const StoredAppeal& appeal) override {
    return write(
        Writer::leader,
        "INSERT INTO appeals(number, hash, order_hash, envelope, log_index, proof, logged_at) "
        "VALUES((SELECT coalesce(max(number), 0) + 1 FROM appeals), $1, $2, $3, $4, $5, $6) "
        "ON CONFLICT(hash) DO NOTHING",
        {ByteView(appeal.hash), ByteView(appeal.order), ByteView(appeal.envelope),
         appeal.index.value, appeal.proof, appeal.logged_at.value});
  }

  Outcome<void> add_finding(const StoredFinding& finding) override {
    return write(Writer::leader,
                 "INSERT INTO findings(number, hash, file, log_index, proof, logged_at) "
                 "VALUES((SELECT coalesce(max(number), 0) + 1 FROM findings), $1, $2, $3, $4, $5) "
                 "ON CONFLICT(hash) DO NOTHING",
                 {ByteView(finding.hash), ByteView(finding.file), finding.index.value,
                  finding.proof, finding.logged_at.value});
  }

  Outcome<void> put_cosigned_head(const std::string& origin,
                                  const std::string& checkpoint) override {
    return write(Writer::leader,
                 "INSERT INTO cosigned_heads(origin, checkpoint) VALUES($1, $2) "
                 "ON CONFLICT(origin) DO UPDATE SET checkpoint = excluded.checkpoint",
                 {origin, checkpoint});
  }

  Outcome<void> put_chip(const ChipRecord& chip) override {
    const KeyId key = crypto::key_id(chip.key);
    store::Pipeline work = begin(Writer::leader);
    work.add("DELETE FROM chips WHERE chip = $1 OR slot = $2", {chip.chip.view(), chip.slot});
    work.add(
        "INSERT INTO chips(chip, key, slot, model, serial, released, key_id) "
        "VALUES($1, $2, $3, $4, $5, $6 <> 0, $7)",
        {chip.chip.view(), ByteView(chip.key.bytes), chip.slot, chip.model, chip.serial,
         chip.released, key.view()});
    copy_head(work, chip.chip.view());
    return commit(work);
  }

  Outcome<void> put_document(const Document& document) override {
    return write(
        Writer::anybody,
        "INSERT INTO documents(kind, chip, subject, body, received) VALUES($1, $2, $3, $4, $5) "
        "ON CONFLICT(kind, chip, subject) DO UPDATE "
        "SET number = excluded.number, body = excluded.body, received = excluded.received",
        {static_cast<int>(document.kind), document.chip.view(), ByteView(document.subject),
         ByteView(document.body), document.received.value});
  }

  Outcome<void> remove_document(const Document& document) override {
    return write(
        Writer::anybody, "DELETE FROM documents WHERE kind = $1 AND chip = $2 AND subject = $3",
        {static_cast<int>(document.kind), document.chip.view(), ByteView(document.subject)});
  }

  Outcome<void> probe(UnixMillis now) override {
    return write(
        Writer::anybody,
        "INSERT INTO probes(one, at) VALUES(1, $1) ON CONFLICT(one) DO UPDATE SET at = excluded.at",
        {now.value});
  }

 private:
  Outcome<void> each(std::string_view query, std::initializer_list<store::Value> values,
                     const store::TakeRow& take) override {
    return session_.database().each(query, values, take);
  }

  Outcome<void> each_among(const std::string& query, std::span<const ChipId> ids,
                           const store::TakeRow& take) override {
    store::ArrayParameter list(store::ArrayParameter::Element::bytea);
    for (const ChipId& id : ids)
      list.add(id.view());
    // OFFSET 0 makes the planner use the index for each chip, whatever its statistics say.
    return each("SELECT found.* FROM unnest($1::bytea[]) AS wanted, LATERAL (" + query +
                    "wanted OFFSET 0) AS found",
                {list.value()}, take);
  }

  store::Pipeline begin(Writer writer) {
    if (!group_) return session_.begin(writer);
    if (writer == Writer::leader) group_->writer = writer;
    return {};
  }

  Outcome<void> commit(const store::Pipeline& work) {
    if (group_) {
      group_->work.append(work);
    } else {
      DAYMARK_CHECK(session_.commit(work));
    }
    return {};
  }

  Outcome<void> write(Writer writer, std::string_view sql,
                      std::initializer_list<store::Value> values) {
    return commit(begin(writer).add(sql, values));
  }

  Session& session_;
  std::optional<WriteGroup> group_;  ///< Only the object that write_together passes on has one.
};

}  // namespace

std::unique_ptr<Records> records_in(Session& session) {
  return std::make_unique<PostgresRecords>(session);
}

}  // namespace daymark::authority::postgres
