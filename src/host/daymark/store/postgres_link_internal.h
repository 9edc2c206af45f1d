// One libpq connection in pipeline mode. It is not reused after a connection error.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/store/libpq_internal.h"
#include "daymark/store/pipeline.h"
#include "daymark/store/postgres_rows.h"
#include "daymark/store/postgres_url.h"

namespace daymark::store::internal {

/// Not thread-safe.
class Link {
 public:
  /// Connects to the first host that accepts writes. `patience` is the timeout for the server's
  /// responses. Errors: errc::store_not_opened.
  [[nodiscard]] static Outcome<Link> connect(const PostgresUrl& url, Millis patience);

  /// Sends all statements, then reads all answers. Errors: as Postgres::transact.
  [[nodiscard]] Outcome<std::vector<PostgresRows>> transact(const Pipeline& pipeline);

  /// Whether the connection can be reused. It detects a server that has disconnected meanwhile.
  [[nodiscard]] bool is_usable();

  /// Whether any notification arrived in time. Errors: errc::store_io.
  [[nodiscard]] Outcome<bool> await_notification(Millis timeout);

 private:
  struct Finish {
    void operator()(PGconn* connection) const { libpq().PQfinish(connection); }
  };

  struct Prepared {
    std::string name;
    bool is_sent = false;
  };

  /// For each expected result, the statement that it prepares, or null if it returns rows.
  using Awaited = std::vector<Prepared*>;

  Link(PGconn* connection, std::string name, Millis patience)
      : connection_(connection), name_(std::move(name)), patience_(patience) {}

  [[nodiscard]] bool send(const Pipeline::Statement& statement, Awaited& awaited);
  [[nodiscard]] Outcome<std::vector<PostgresRows>> receive(const Awaited& awaited);
  [[nodiscard]] Outcome<PGresult*> next_result();
  [[nodiscard]] Outcome<void> wait();
  [[nodiscard]] Failure failure_of(const PGresult* result);
  [[nodiscard]] std::unexpected<Failure> broken(std::string why = {});

  std::unique_ptr<PGconn, Finish> connection_;
  std::string name_;
  Millis patience_;
  std::map<std::string, Prepared, std::less<>> prepared_;
  bool is_broken_ = false;
};

}  // namespace daymark::store::internal
