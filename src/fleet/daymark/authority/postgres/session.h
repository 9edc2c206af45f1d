// A connection to the authority's database, and the check that precedes each write.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "daymark/base/mutex.h"
#include "daymark/store/postgres.h"

namespace daymark::authority::postgres {

/// Identifies one term of the lease. It is random.
using LeaseToken = ByteArray<16>;

/// Who may make a write.
enum class Writer {
  anybody,  ///< every replica, unless the fleet is moving
  leader    ///< only the holder of the lease when the transaction runs
};

/// Implements fencing: the database itself refuses a write by a leader that was replaced, within
/// the write's own transaction. Thread-safe.
class Session {
 public:
  /// Connects and brings the schema up to date. Errors: those of store::Postgres.
  [[nodiscard]] static Outcome<std::unique_ptr<Session>> open(const store::PostgresUrl& url,
                                                              store::PostgresOptions options = {});

  explicit Session(store::Postgres database) : database_(std::move(database)) {}

  /// For reads.
  [[nodiscard]] store::Postgres& database() { return database_; }

  /// A transaction whose first statement checks the writer.
  [[nodiscard]] store::Pipeline begin(Writer writer) const;

  /// Runs what `begin` began; the rows of each statement that was added. Errors: those of
  /// store::Postgres, errc::authority_not_leader, errc::authority_moving, errc::authority_moved.
  [[nodiscard]] Outcome<std::vector<store::PostgresRows>> commit(const store::Pipeline& work);

  /// One statement, from begin to commit.
  [[nodiscard]] Outcome<void> write(Writer writer, std::string_view sql,
                                    std::initializer_list<store::Value> values = {});

  /// The leader's writes bear this token from now on; without one they are refused.
  void lead(std::optional<LeaseToken> token);

  /// The token is dropped when a write that began under it is fenced out or has an unknown outcome:
  /// such a write may still arrive, and only a new term shuts it out.
  [[nodiscard]] std::optional<LeaseToken> token() const;

  /// Waits for writes under way and refuses all others until the connection ends; this session's
  /// own are not checked any more. It must not reconnect. Errors: errc::store_locked where another
  /// one does so.
  [[nodiscard]] Outcome<void> exclude_writers();

 private:
  store::Postgres database_;
  mutable Mutex mutex_;
  std::optional<LeaseToken> token_ DAYMARK_GUARDED_BY(mutex_);
  bool is_alone_ DAYMARK_GUARDED_BY(mutex_) = false;
};

}  // namespace daymark::authority::postgres
