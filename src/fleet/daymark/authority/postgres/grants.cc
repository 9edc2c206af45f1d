#include "daymark/authority/postgres/grants.h"

#include "daymark/base/hex.h"
#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/store/errors.h"

namespace daymark::authority::postgres {

namespace {

/// The rows that have changed since a version, each as a document of its own.
constexpr std::string_view changed_credentials = R"sql(
SELECT hash, jsonb_build_object(
  'grants', CASE WHEN entry IS NULL THEN '[]' ELSE jsonb_build_array(entry) END,
  'revoked', CASE WHEN revoked THEN jsonb_build_array(hash) ELSE '[]' END)::text
FROM credentials WHERE version > $1
)sql";

constexpr std::string_view expire_tokens = R"sql(
UPDATE credentials SET version = $1, entry = NULL
WHERE entry->>'role' = 'newcomer' AND (entry->>'granted')::timestamptz < $2::text::timestamptz
)sql";

class PostgresGrants final : public GrantSource {
 public:
  explicit PostgresGrants(Session& session) : session_(session) {}

  Outcome<std::shared_ptr<const Grants>> current() override {
    DAYMARK_TRY(Snapshot now, refresh());
    return std::move(now.grants);
  }

  Outcome<void> exchange(const std::string& id, const Grant& next) override {
    return change(id, next);
  }

  Outcome<void> add(const Grant& grant) override { return change(std::nullopt, grant); }

  Outcome<void> remove(const std::string& id) override { return change(id, std::nullopt); }

 private:
  struct Snapshot {
    std::int64_t version = -1;
    std::shared_ptr<const Grants> grants = std::make_shared<const Grants>();
  };

  Outcome<Snapshot> refresh() {
    MutexLock lock(mutex_);
    Snapshot known = newest_;
    lock.unlock();
    store::Postgres& database = session_.database();
    DAYMARK_TRY(const std::int64_t version, database.number("SELECT version FROM grant_version"));
    if (version == known.version) return known;
    // The version goes back if the database was restored.
    const Snapshot base = version < known.version ? Snapshot{} : known;
    auto next = std::make_shared<Grants>(*base.grants);
    DAYMARK_CHECK(database.each(changed_credentials, {base.version},
                                [&](const store::Columns& row) { return apply(row, *next); }));
    lock.lock();
    return newest_ = {version, std::move(next)};
  }

  Outcome<void> apply(const store::Columns& row, Grants& grants) {
    DAYMARK_TRY(const std::string_view name, row.text(0));
    DAYMARK_TRY(const Digest hash, from_hex_fixed<32>(name));
    DAYMARK_TRY(const std::string_view document, row.text(1));
    DAYMARK_TRY(const Grants changes, about(Grants::parse(document), session_.database().name()));
    grants.forget(hash);
    grants.merge(changes);
    return {};
  }

  /// Begins again if another replica changed the grants in between.
  Outcome<void> change(const std::optional<std::string>& removed,
                       const std::optional<Grant>& added) {
    constexpr int attempts = 100;
    const MutexLock lock(change_mutex_);
    for (int i = 0; i < attempts; ++i) {
      DAYMARK_TRY(const Snapshot now, refresh());
      DAYMARK_TRY(const Grants changes, changes_to(*now.grants, removed, added));
      const std::int64_t version = now.version + 1;
      store::Pipeline work = session_.begin(Writer::anybody);
      work.add("UPDATE grant_version SET version = version + 1");
      work.add("SELECT refuse($2) FROM grant_version WHERE version <> $1",
               {version, static_cast<unsigned>(errc::authority_busy)});
      if (added) work.add(expire_tokens, {version, to_rfc3339(added->granted + -token_kept)});
      work.add("SELECT put_credentials($1, $2::text::jsonb)", {version, changes.print()});
      const auto done = session_.commit(work);
      if (done) return {};
      if (done.error().error.code != errc::authority_busy) return std::unexpected(done.error());
    }
    return refuse(errc::store_locked, session_.database().name(), "grants");
  }

  /// Tries the change on a copy of all grants, and returns only what it touches.
  static Outcome<Grants> changes_to(Grants all, const std::optional<std::string>& removed,
                                    const std::optional<Grant>& added) {
    Grants out;
    if (removed) {
      const std::optional<Grant> former = all.find(*removed);
      const auto end = added ? &Grants::spend : &Grants::remove;
      DAYMARK_CHECK(about((all.*end)(*removed), *removed));
      DAYMARK_CHECK(out.add(*former));
      DAYMARK_CHECK((out.*end)(*removed));
    }
    if (added) {
      DAYMARK_CHECK(about(all.add(*added), added->id()));
      DAYMARK_CHECK(out.add(*added));
    }
    return out;
  }

  Session& session_;
  Mutex change_mutex_;  ///< Keeps this replica's changes from competing with one another.
  Mutex mutex_ DAYMARK_ACQUIRED_AFTER(change_mutex_);
  Snapshot newest_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace

std::unique_ptr<GrantSource> grants_in(Session& session) {
  return std::make_unique<PostgresGrants>(session);
}

}  // namespace daymark::authority::postgres
