// Downloads an authority's records of its whole fleet, staying within its rate limit.
#pragma once

#include <functional>
#include <string>

#include "daymark/inventory/census/custody.h"
#include "daymark/order/charter.h"

namespace daymark::census {

/// The caller supplies the HTTP client, because this library has no network code.
struct AuthorityApi {
  std::string url;  ///< Used only in error messages.
  std::function<Outcome<std::string>(const std::string& path)> get;
  Errc refused{};  ///< The error that `get` returns if the authority rejects a request.
  std::function<void(Millis)> sleep;
};

/// Reads all GPUs, with the orders and findings about them. Errors: those of `api.get` and of
/// take_chips.
[[nodiscard]] Outcome<Custody> read_custody(const AuthorityApi& api);

/// Sets EnrolledChip::is_torn from the beacons' measurements, with one request for each GPU that
/// has attested. Errors: those of `api.get` and is_in_two_places, or of a malformed chip ID.
[[nodiscard]] Outcome<void> check_locations(const AuthorityApi& api, const order::Charter& charter,
                                            Custody& custody);

}  // namespace daymark::census
