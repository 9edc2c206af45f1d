// Loads PostgreSQL's client library on first use. Linking it would load Kerberos, LDAP and a second
// TLS library in every run of the program, including the gates that each job waits for.
#pragma once

#include <libpq-fe.h>

#include "daymark/base/failure.h"

// clang-format off
#define DAYMARK_LIBPQ_FUNCTIONS(EACH) \
  EACH(PQclear) EACH(PQconnectdbParams) EACH(PQconninfoFree) EACH(PQconninfoParse) \
  EACH(PQconsumeInput) EACH(PQenterPipelineMode) EACH(PQerrorMessage) EACH(PQfinish) \
  EACH(PQflush) EACH(PQftype) EACH(PQgetResult) EACH(PQgetisnull) EACH(PQgetlength) \
  EACH(PQgetvalue) EACH(PQisBusy) EACH(PQntuples) EACH(PQpipelineSync) EACH(PQresultErrorField) \
  EACH(PQresultStatus) EACH(PQsendPrepare) EACH(PQsendQueryPrepared) EACH(PQsetNoticeProcessor) \
  EACH(PQsetnonblocking) EACH(PQsocket) EACH(PQstatus) EACH(PQnotifies) EACH(PQfreemem)
// clang-format on

namespace daymark::store::internal {

/// The functions that Daymark calls, under their own names.
struct Libpq {
#define DAYMARK_LIBPQ_MEMBER(name) decltype(&::name) name = nullptr;
  DAYMARK_LIBPQ_FUNCTIONS(DAYMARK_LIBPQ_MEMBER)
#undef DAYMARK_LIBPQ_MEMBER
};

/// Loads the library once, and never unloads it. Thread-safe. Errors: errc::store_library.
[[nodiscard]] Outcome<void> load_libpq();

/// The library, after load_libpq has succeeded.
[[nodiscard]] const Libpq& libpq();

}  // namespace daymark::store::internal
