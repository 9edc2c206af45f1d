// Gets the content of a logged order that a party's key cannot decrypt, because the order was
// sealed to the key that the party had before.
#pragma once

#include <optional>
#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/order/open_content.h"

namespace daymark::client {

/// Looks in `directory`, and then asks `server` unless that is null, and saves its answer there.
/// The result matches the order's commitment, so neither source is trusted.
[[nodiscard]] std::optional<order::OpenedContent> find_disclosure(
    const order::Order& order, const authority::AuthorityClient* server,
    const std::string& directory);

/// Saves the contents of all amendments since the charter `first` in `directory`, for use while the
/// authority is unreachable. Errors: errc::file_not_written, those of the client.
[[nodiscard]] Outcome<void> save_amendments(const authority::AuthorityClient& server,
                                            ByteView first, const std::string& directory);

/// The charter with the highest revision that `directory` has for the fleet of `first`. Nothing
/// proves that it is in the log.
[[nodiscard]] std::vector<Byte> newest_saved_charter(ByteView first, const std::string& directory);

}  // namespace daymark::client
