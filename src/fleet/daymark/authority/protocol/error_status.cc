#include "daymark/authority/protocol/error_status.h"

#include <algorithm>
#include <array>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/net/errors.h"
#include "daymark/order/errors.h"
#include "daymark/store/errors.h"
#include "daymark/tlog/errors.h"

namespace daymark::authority {

namespace {

constexpr auto statuses = std::to_array<StatusEntry>({
    {errc::authority_credential_missing, 401},
    {errc::authority_credential_unknown, 401},
    {errc::authority_unprovisioned, 401},
    {errc::authority_key_refused, 401},
    {errc::authority_not_found, 404},
    {errc::authority_chip_unknown, 404},
    {errc::authority_method, 405},
    {errc::authority_stream_taken, 409},
    {errc::order_stream, 409},
    {errc::authority_order_overtaken, 409},
    {errc::authority_order_ineffective, 409},
    {errc::authority_amendment_waits, 409},
    {errc::authority_document_old, 409},
    {errc::authority_body_large, 413},
    {errc::authority_rate, 429},
    {errc::internal, 500},
    {errc::secret_exposed, 503},
    {errc::file_not_opened, 503},
    {errc::file_not_read, 503},
    {errc::file_not_written, 503},
    {errc::proof_quorum, 503},
    {errc::proof_mirrors, 503},
    {errc::authority_busy, 503},
    {errc::authority_not_cosigned, 503},
    {errc::authority_not_leader, 503},
    {errc::authority_moving, 503},
    {errc::authority_moved, 503},
    {errc::authority_grants_malformed, 503},
    {errc::authority_leaves_damaged, 503},
    {errc::authority_requests_damaged, 503},
    {errc::net_witness_ahead, 503},
    {errc::log_behind, 503},
    {errc::log_forked, 503},
});

}  // namespace

std::span<const StatusEntry> status_table() {
  return statuses;
}

unsigned status_of(Errc code) {
  const auto found = std::ranges::find(statuses, code, &StatusEntry::code);
  if (found != statuses.end()) return found->status;
  // The format errors of base and cbor have numbers below 400. All others are refusals by a rule.
  const auto number = static_cast<unsigned>(code);
  const auto stored = static_cast<unsigned>(errc::store_not_opened);
  if (number >= stored && number < stored + 100) return 503;
  return number < 400 ? 400 : 403;
}

net::HttpResponse error_response(const Failure& failure) {
  const ErrorEntry& entry = entry_of(failure.error.code);
  const nlohmann::ordered_json error{{"code", static_cast<unsigned>(failure.error.code)},
                                     {"name", entry.name},
                                     {"text", describe(failure)}};
  const nlohmann::ordered_json document{{"error", error}};
  // The subject may be a path that is not UTF-8. print_json replaces such bytes.
  const auto text = print_json(document);
  net::HttpResponse out = net::json_response(status_of(failure.error.code), text);
  // RFC 9110 §11.6.1: a 401 names the scheme that would be taken.
  if (out.status == 401) out.headers.push_back({"WWW-Authenticate", "Bearer realm=\"daymark\""});
  return out;
}

net::HttpResponse retry_later(const Failure& failure, Millis wait) {
  net::HttpResponse out = error_response(failure);
  out.headers.push_back({"Retry-After", std::to_string((wait.value + 999) / 1000)});
  return out;
}

}  // namespace daymark::authority
