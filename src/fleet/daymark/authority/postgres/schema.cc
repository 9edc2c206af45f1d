#include "daymark/authority/postgres/schema.h"

#include <array>

#include "daymark/authority/protocol/errors.h"

namespace daymark::authority::postgres {

namespace {

// SQL raises errors by their numbers.
static_assert(errc::authority_not_leader == Errc{2315} && errc::authority_moving == Errc{2316} &&
              errc::authority_moved == Errc{2317});

// Records have the tables and columns that they have in SQLite: the same queries read both.
// Advisory locks (1145915723, n) are Daymark's: 1 is held by writers, 2 by the leader's writes.
constexpr std::string_view first_tables = R"sql(
CREATE TABLE store(
  state text NOT NULL CHECK (state IN ('vacant', 'arriving', 'home', 'left')),
  move text NOT NULL, destination bytea NOT NULL);
INSERT INTO store VALUES('vacant', '', '');
CREATE TABLE lease(
  term bigint NOT NULL, holder bytea NOT NULL, beat bigint NOT NULL, url text NOT NULL,
  pin text NOT NULL);
INSERT INTO lease VALUES(0, '', 0, '', '');

CREATE TABLE orders(
  number bigint PRIMARY KEY, hash bytea NOT NULL UNIQUE, kind bigint NOT NULL, file bytea NOT NULL,
  submitted bigint NOT NULL, log_index bigint, proof bytea, logged_at bigint, binds_at bigint);
CREATE INDEX pending ON orders(number) WHERE proof IS NULL;
CREATE INDEX orders_by_kind ON orders(kind);
CREATE TABLE places(
  chip bytea, seq bigint, hash bytea NOT NULL REFERENCES orders(hash), PRIMARY KEY(chip, seq));
CREATE TABLE batches(
  hash bytea PRIMARY KEY REFERENCES orders(hash), root bytea NOT NULL, number bigint NOT NULL,
  leaves bigint NOT NULL, slots bigint NOT NULL);
CREATE INDEX batches_by_number ON batches(number);
CREATE INDEX batches_by_root ON batches(root);
CREATE TABLE chips(
  slot bigint PRIMARY KEY, chip bytea NOT NULL UNIQUE, key bytea NOT NULL, model bytea NOT NULL,
  serial bytea NOT NULL, released boolean NOT NULL, key_id bytea, head_seq bigint, head_hash bytea);
CREATE INDEX chips_by_key ON chips(key_id);
CREATE INDEX released_chips ON chips(slot) WHERE released;
CREATE TABLE appeals(
  number bigint PRIMARY KEY, hash bytea NOT NULL UNIQUE, order_hash bytea NOT NULL,
  envelope bytea NOT NULL, log_index bigint NOT NULL, proof bytea NOT NULL,
  logged_at bigint NOT NULL);
CREATE INDEX appeals_of_order ON appeals(order_hash, number);
CREATE TABLE findings(
  number bigint PRIMARY KEY, hash bytea NOT NULL UNIQUE, file bytea NOT NULL,
  log_index bigint NOT NULL, proof bytea NOT NULL, logged_at bigint NOT NULL);
CREATE TABLE documents(
  number bigserial, kind bigint, chip bytea, subject bytea, body bytea NOT NULL,
  received bigint NOT NULL, PRIMARY KEY(kind, chip, subject)) WITH (fillfactor = 80);
CREATE TABLE cosigned_heads(origin bytea PRIMARY KEY, checkpoint bytea NOT NULL);
CREATE TABLE probes(one bigint PRIMARY KEY, at bigint NOT NULL);

CREATE TABLE changes(orders bigint NOT NULL);
INSERT INTO changes VALUES(0);
CREATE FUNCTION count_change() RETURNS trigger LANGUAGE plpgsql AS $body$ BEGIN
  UPDATE daymark.changes SET orders = orders + 1;
  RETURN NEW;
END $body$;
CREATE TRIGGER binding_order_changes BEFORE INSERT OR UPDATE ON orders
  FOR EACH ROW WHEN (NEW.kind > 2) EXECUTE FUNCTION count_change();

CREATE TABLE requests(
  slot bigint PRIMARY KEY, counter bytea NOT NULL, licence bytea NOT NULL, hash bytea NOT NULL,
  repeated boolean NOT NULL, request bytea NOT NULL) WITH (fillfactor = 50);
CREATE TABLE request_counts(shard bigint PRIMARY KEY, taken bigint NOT NULL);
INSERT INTO request_counts SELECT generate_series(0, 63), 0;

CREATE TABLE leaf_batches(
  id bigserial PRIMARY KEY, root bytea UNIQUE, leaves bigint, slots bigint, until bigint);
CREATE TABLE leaf_pages(
  batch bigint REFERENCES leaf_batches ON DELETE CASCADE, page bigint, hash bytea NOT NULL,
  leaves bytea NOT NULL, PRIMARY KEY(batch, page));
ALTER TABLE leaf_pages ALTER leaves SET STORAGE EXTERNAL;

CREATE TABLE log_files(
  name text COLLATE "C", part bigint, content bytea NOT NULL, PRIMARY KEY(name, part));
ALTER TABLE log_files ALTER content SET STORAGE EXTERNAL;

CREATE TABLE grants(version bigint NOT NULL, document bytea NOT NULL);
INSERT INTO grants VALUES(0, '{"grants":[]}');

CREATE FUNCTION refuse(error bigint) RETURNS void LANGUAGE plpgsql AS $body$ BEGIN
  RAISE USING ERRCODE = 'D' || error, MESSAGE = '';
END $body$;

CREATE FUNCTION begin_writing() RETURNS void LANGUAGE plpgsql AS $body$ BEGIN
  IF NOT pg_try_advisory_xact_lock_shared(1145915723, 1) THEN PERFORM refuse(2316); END IF;
  PERFORM refuse(CASE state WHEN 'left' THEN 2317 ELSE 2316 END) FROM store WHERE state <> 'home';
END $body$;

CREATE FUNCTION begin_leading(token bytea) RETURNS void LANGUAGE plpgsql AS $body$ BEGIN
  PERFORM begin_writing();
  PERFORM pg_advisory_xact_lock_shared(1145915723, 2);
  PERFORM refuse(2315) FROM lease WHERE holder <> token OR holder = '';
END $body$;

CREATE FUNCTION take_lease(seen_term bigint, seen_beat bigint, token bytea) RETURNS boolean
LANGUAGE plpgsql AS $body$ BEGIN
  UPDATE lease SET term = term + 1, holder = token WHERE term = seen_term AND beat = seen_beat;
  IF NOT FOUND THEN RETURN false; END IF;
  PERFORM pg_terminate_backend(pid) FROM pg_locks
    WHERE locktype = 'advisory' AND classid = 1145915723 AND objid = 2 AND objsubid = 2
      AND database = (SELECT oid FROM pg_database WHERE datname = current_database());
  PERFORM pg_advisory_xact_lock(1145915723, 2);
  RETURN true;
END $body$;
)sql";

// Records which orders changed, so that a replica verifies only those again. The trigger also
// covers the writes of older replicas, and the lock waits for writes that began before it existed.
constexpr std::string_view order_changes = R"sql(
LOCK TABLE orders IN SHARE MODE;
CREATE TABLE order_changes(change bigint PRIMARY KEY, hash bytea NOT NULL);
CREATE OR REPLACE FUNCTION count_change() RETURNS trigger LANGUAGE plpgsql AS $body$ BEGIN
  WITH counted AS (UPDATE daymark.changes SET orders = orders + 1 RETURNING orders)
  INSERT INTO daymark.order_changes SELECT orders, NEW.hash FROM counted;
  RETURN NEW;
END $body$;
)sql";

// Each credential has a row, whose entry is null once it is revoked or has expired. `version` says
// when the row last changed, so that a replica reads only the changes. Older replicas and moves
// read and write all grants as one document, through the view.
//
// The triggers tell all replicas when there may be news for waiting hosts.
constexpr std::string_view credentials_and_news = R"sql(
ALTER TABLE grants RENAME TO grant_version;
CREATE TABLE credentials(
  hash text PRIMARY KEY, version bigint NOT NULL, entry jsonb, revoked boolean NOT NULL);
CREATE INDEX credentials_by_version ON credentials(version);

CREATE FUNCTION put_credentials(next_version bigint, document jsonb) RETURNS void
LANGUAGE plpgsql AS $body$ BEGIN
  INSERT INTO daymark.credentials AS known
    SELECT item->>'sha256', next_version, item, false
    FROM jsonb_array_elements(document->'grants') item
    ON CONFLICT(hash) DO UPDATE SET version = next_version, entry = excluded.entry, revoked = false
    WHERE known.entry IS NULL OR NOT known.entry @> excluded.entry;
  INSERT INTO daymark.credentials AS known
    SELECT item, next_version, NULL, true FROM jsonb_array_elements_text(document->'revoked') item
    ON CONFLICT(hash) DO UPDATE SET version = next_version, entry = NULL, revoked = true
    WHERE NOT known.revoked;
END $body$;
PERFORM put_credentials(version, convert_from(document, 'UTF8')::jsonb) FROM grant_version;
ALTER TABLE grant_version DROP COLUMN document;

CREATE VIEW grants AS SELECT version, (
  SELECT convert_to(jsonb_build_object(
    'grants', coalesce(jsonb_agg(entry ORDER BY hash) FILTER (WHERE entry IS NOT NULL), '[]'),
    'revoked', coalesce(jsonb_agg(hash ORDER BY hash) FILTER (WHERE revoked), '[]'))::text, 'UTF8')
  FROM credentials) AS document FROM grant_version;
CREATE FUNCTION replace_grants() RETURNS trigger LANGUAGE plpgsql AS $body$
DECLARE document jsonb := convert_from(NEW.document, 'UTF8')::jsonb;
BEGIN
  UPDATE daymark.grant_version SET version = NEW.version WHERE version = OLD.version;
  IF NOT FOUND THEN RETURN NULL; END IF;
  UPDATE daymark.credentials SET version = NEW.version, entry = NULL WHERE entry IS NOT NULL
    AND hash NOT IN (SELECT item->>'sha256' FROM jsonb_array_elements(document->'grants') item);
  PERFORM daymark.put_credentials(NEW.version, document);
  RETURN NEW;
END $body$;
CREATE TRIGGER replace_grants INSTEAD OF UPDATE ON grants
  FOR EACH ROW EXECUTE FUNCTION replace_grants();

CREATE FUNCTION announce_news() RETURNS trigger LANGUAGE plpgsql AS $body$ BEGIN
  NOTIFY daymark_news;
  RETURN NULL;
END $body$;
CREATE TRIGGER order_news AFTER INSERT OR UPDATE ON orders EXECUTE FUNCTION announce_news();
CREATE TRIGGER appeal_news AFTER INSERT ON appeals EXECUTE FUNCTION announce_news();
CREATE TRIGGER helper_news AFTER INSERT OR UPDATE ON documents
  FOR EACH ROW WHEN (NEW.kind = 6) EXECUTE FUNCTION announce_news();
)sql";

constexpr auto steps = std::to_array<store::SchemaStep>(
    {{first_tables, false}, {order_changes, true}, {credentials_and_news, true}});

}  // namespace

std::span<const store::SchemaStep> schema_steps() {
  return steps;
}

}  // namespace daymark::authority::postgres
