// Waits for PostgreSQL's NOTIFY on a connection of its own.
#pragma once

#include <memory>
#include <string>

#include "daymark/base/units.h"
#include "daymark/store/postgres_url.h"

namespace daymark::store {

namespace internal {
class Link;
}

/// Not thread-safe.
class PostgresListener {
 public:
  /// `channel` must be a constant of the program.
  PostgresListener(PostgresUrl url, std::string channel);
  PostgresListener(const PostgresListener&) = delete;
  PostgresListener& operator=(const PostgresListener&) = delete;
  PostgresListener(PostgresListener&&) = delete;
  PostgresListener& operator=(PostgresListener&&) = delete;
  ~PostgresListener();

  /// Returns true after a notification, and after connecting, because notifications are lost while
  /// there is no connection. Errors: errc::store_*; the next call connects again.
  [[nodiscard]] Outcome<bool> wait(Millis timeout);

 private:
  PostgresUrl url_;
  std::string channel_;
  std::unique_ptr<internal::Link> link_;
};

}  // namespace daymark::store
