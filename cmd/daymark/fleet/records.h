// What an authority knows of its whole fleet, for a census.
#pragma once

#include "daymark/authority/client.h"
#include "daymark/inventory/census/custody.h"

namespace daymark::cli {

/// All chips, with the orders and findings about them. Asks no faster than an authority lets one
/// credential. Errors: those of AuthorityClient, errc::json_malformed.
[[nodiscard]] Outcome<census::Custody> read_custody(const authority::AuthorityClient& client);

/// Marks the chips whose keys answer in two places by what beacons measured: one question a chip.
/// Errors: as above, those of parse_charter.
[[nodiscard]] Outcome<void> find_torn_keys(const authority::AuthorityClient& client,
                                           census::Custody& custody);

}  // namespace daymark::cli
