// Which HTTP status an error has, and its body.
#pragma once

#include <span>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/http/http.h"

namespace daymark::authority {

/// An error whose status does not follow from its number.
struct StatusEntry {
  Errc code;
  unsigned status;
};

[[nodiscard]] std::span<const StatusEntry> status_table();

/// Returns the status from the table, or else 400 for malformed input, 403 for a refusal by a rule,
/// and 503 for a failure of the store.
[[nodiscard]] unsigned status_of(Errc code);

/// {"error":{"code","name","text"}} with the status that fits the error; a 401 names the scheme
/// that would be taken (RFC 9110 §11.6.1).
[[nodiscard]] net::HttpResponse error_response(const Failure& failure);

/// A refusal that says when to come again (RFC 9110 §10.2.3), in whole seconds.
[[nodiscard]] net::HttpResponse retry_later(const Failure& failure, Millis wait);

}  // namespace daymark::authority
