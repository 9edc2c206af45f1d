#include <array>
#include <cerrno>
#include <charconv>

#include <fmt/format.h>
#include <poll.h>

#include "daymark/store/errors.h"
#include "daymark/store/postgres_hosts_internal.h"
#include "daymark/store/postgres_link_internal.h"

namespace daymark::store::internal {

namespace {

constexpr int binary_format = 1;

/// Defaults that the URL may override. They detect a dead host within seconds.
constexpr auto connection_defaults = std::to_array<std::pair<const char*, const char*>>({
    {"fallback_application_name", "daymark"},
    {"target_session_attrs", "read-write"},
    {"connect_timeout", "2"},
    {"tcp_user_timeout", "4000"},
    {"keepalives_idle", "2"},
    {"keepalives_interval", "1"},
    {"keepalives_count", "2"},
});

/// Beginnings of SQLSTATE codes (PostgreSQL's appendix A).
constexpr auto sqlstates = std::to_array<std::pair<std::string_view, Errc>>({
    {"22003", errc::store_range},
    {"23", errc::store_constraint},
    {"25006", errc::store_read_only},
    {"26000", errc::store_pooler},     // A statement that this link prepared is missing.
    {"3F000", errc::store_privilege},  // search_path skips a schema that the role may not use.
    {"40", errc::store_locked},
    {"42501", errc::store_privilege},
    {"42P05", errc::store_pooler},  // Another client prepared a statement in this session.
    {"53100", errc::store_full},
    {"55P03", errc::store_locked},
    {"XX00", errc::store_corrupt},
});

Errc code_of_sqlstate(std::string_view state) {
  std::uint16_t own = 0;
  if (state.starts_with('D')) std::from_chars(state.data() + 1, state.data() + state.size(), own);
  if (own != 0) return static_cast<Errc>(own);
  for (const auto& [beginning, code] : sqlstates) {
    if (state.starts_with(beginning)) return code;
  }
  return errc::store_io;
}

/// libpq writes a line for each host that it tried, and indents hints with a tab.
std::string on_one_line(std::string_view message) {
  std::string out;
  while (!message.empty()) {
    const std::string_view line = message.substr(0, message.find('\n'));
    message.remove_prefix(std::min(message.size(), line.size() + 1));
    if (!line.starts_with('\t')) out += fmt::format("{}{}", out.empty() ? "" : "; ", line);
  }
  return out;
}

std::string_view error_field(const PGresult* result, int field) {
  const char* const found = libpq().PQresultErrorField(result, field);
  return found == nullptr ? "" : found;
}

void ignore_notice(void* /*context*/, const char* /*message*/) {}

/// Returns a connection, which may have failed.
PGconn* connect_to_host(ConnectionParameters parameters) {
  parameters.insert(connection_defaults.begin(), connection_defaults.end());
  std::vector<const char*> keywords;
  std::vector<const char*> values;
  for (const auto& [keyword, value] : parameters) {
    keywords.push_back(keyword.c_str());
    values.push_back(value.c_str());
  }
  keywords.push_back(nullptr);
  values.push_back(nullptr);
  return libpq().PQconnectdbParams(keywords.data(), values.data(), 0);
}

}  // namespace

// Given the whole list, libpq would stop at the first host that rejects the connection. A standby
// with a full disk does that, and would hide the primary.
Outcome<Link> Link::connect(const PostgresUrl& url, Millis patience) {
  const Libpq& pq = libpq();
  std::string reasons;
  for (const ConnectionParameters& parameters : parameters_by_host(url)) {
    Link out(connect_to_host(parameters), url.name(), patience);
    PGconn* const connection = out.connection_.get();
    const bool ready = pq.PQstatus(connection) == CONNECTION_OK &&
                       pq.PQsetnonblocking(connection, 1) == 0 &&
                       pq.PQenterPipelineMode(connection) == 1;
    if (ready) {
      pq.PQsetNoticeProcessor(connection, ignore_notice, nullptr);
      return out;
    }
    reasons += pq.PQerrorMessage(connection);
  }
  return refuse(errc::store_not_opened, url.name(), on_one_line(reasons));
}

bool Link::is_usable() {
  // No response is due between transactions, so any input means that the server is closing.
  pollfd socket{libpq().PQsocket(connection_.get()), POLLIN, 0};
  return !is_broken_ && ::poll(&socket, 1, 0) == 0;
}

Outcome<bool> Link::await_notification(Millis timeout) {
  const Libpq& pq = libpq();
  pollfd socket{pq.PQsocket(connection_.get()), POLLIN, 0};
  const bool has_input = ::poll(&socket, 1, static_cast<int>(timeout.value)) > 0;
  if (has_input && pq.PQconsumeInput(connection_.get()) != 1) return broken();
  bool out = false;
  while (PGnotify* const notification = pq.PQnotifies(connection_.get())) {
    pq.PQfreemem(notification);
    out = true;
  }
  return out;
}

Outcome<std::vector<PostgresRows>> Link::transact(const Pipeline& pipeline) {
  Awaited awaited;
  for (const Pipeline::Statement& statement : pipeline.statements()) {
    if (!send(statement, awaited)) return broken();
  }
  if (libpq().PQpipelineSync(connection_.get()) != 1) return broken();
  return receive(awaited);
}

bool Link::send(const Pipeline::Statement& statement, Awaited& awaited) {
  std::vector<Oid> types;
  std::vector<const char*> values;
  std::vector<int> lengths;
  for (const auto& [type, content] : statement.parameters) {
    types.push_back(type);
    values.push_back(content ? content->data() : nullptr);
    lengths.push_back(content ? static_cast<int>(content->size()) : 0);
  }
  const std::vector<int> formats(types.size(), binary_format);
  const auto count = static_cast<int>(types.size());
  Prepared& prepared = prepared_[statement.sql];
  if (prepared.name.empty()) prepared.name = std::to_string(prepared_.size());
  const char* const name = prepared.name.c_str();
  if (!std::exchange(prepared.is_sent, true)) {
    awaited.push_back(&prepared);
    const char* const sql = statement.sql.c_str();
    if (libpq().PQsendPrepare(connection_.get(), name, sql, count, types.data()) != 1) return false;
  }
  awaited.push_back(nullptr);
  return libpq().PQsendQueryPrepared(connection_.get(), name, count, values.data(), lengths.data(),
                                     formats.data(), binary_format) == 1;
}

/// The transaction is committed once the pipeline's sync result arrives without an earlier error.
Outcome<std::vector<PostgresRows>> Link::receive(const Awaited& awaited) {
  std::vector<PostgresRows> out;
  std::optional<Failure> first_failure;
  for (std::size_t at = 0;; ++at) {
    DAYMARK_TRY(PGresult* const result, next_result());
    PostgresRows rows(result);
    const ExecStatusType status = libpq().PQresultStatus(result);
    if (status == PGRES_PIPELINE_SYNC) break;
    const bool done = status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK;
    if (!done && !first_failure) first_failure = failure_of(result);
    if (is_broken_) break;
    Prepared* const prepared = at < awaited.size() ? awaited[at] : nullptr;
    if (prepared == nullptr) out.push_back(std::move(rows));
    if (prepared != nullptr) prepared->is_sent = done;
  }
  if (first_failure) return std::unexpected(*std::move(first_failure));
  return out;
}

/// libpq returns null after each statement's results, and twice in a row if no more can come.
Outcome<PGresult*> Link::next_result() {
  for (int nulls = 0; nulls < 2; ++nulls) {
    while (libpq().PQisBusy(connection_.get()) != 0)
      DAYMARK_CHECK(wait());
    if (PGresult* const result = libpq().PQgetResult(connection_.get())) return result;
  }
  return broken();
}

/// Keeps sending while it reads, because a server whose output is not read stops reading too.
Outcome<void> Link::wait() {
  const Libpq& pq = libpq();
  const int unsent = pq.PQflush(connection_.get());
  if (unsent < 0) return broken();
  if (pq.PQisBusy(connection_.get()) == 0) return {};
  const auto events = static_cast<short>(unsent == 0 ? POLLIN : POLLIN | POLLOUT);
  pollfd socket{pq.PQsocket(connection_.get()), events, 0};
  const int ready = ::poll(&socket, 1, static_cast<int>(patience_.value));
  if (ready == 0) return broken(fmt::format("no response for {} ms", patience_.value));
  const bool heard = ready > 0 ? pq.PQconsumeInput(connection_.get()) == 1 : errno == EINTR;
  return heard ? Outcome<void>{} : broken();
}

Failure Link::failure_of(const PGresult* result) {
  const std::string_view state = error_field(result, PG_DIAG_SQLSTATE);
  if (state.empty()) return broken().error();
  const Errc code = code_of_sqlstate(state);
  // If the primary has become a standby, the next connection finds the new primary.
  is_broken_ =
      code == errc::store_io || code == errc::store_read_only || code == errc::store_pooler;
  return {code, name_, std::string(error_field(result, PG_DIAG_MESSAGE_PRIMARY))};
}

std::unexpected<Failure> Link::broken(std::string why) {
  is_broken_ = true;
  if (why.empty()) why = on_one_line(libpq().PQerrorMessage(connection_.get()));
  return refuse(errc::store_io, name_, std::move(why));
}

}  // namespace daymark::store::internal
