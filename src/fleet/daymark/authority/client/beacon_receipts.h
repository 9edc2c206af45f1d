// Fetches the beacon receipts that the authority keeps for each GPU. They are not verified here.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/authority/client/client.h"

namespace daymark::client {

using ReceiptList = std::vector<std::vector<Byte>>;

/// Errors: those of the client, errc::cbor_*.
[[nodiscard]] Outcome<ReceiptList> fetch_beacon_receipts(const authority::AuthorityClient& server,
                                                         const ChipId& chip);

/// `name` is "host/gpu0", or empty if the host has not reported it.
using TakeReceipts =
    std::function<void(const ChipId& chip, const std::string& name, const ReceiptList& receipts)>;

/// Calls `take` for each GPU that is not released, sorted by host and name. Errors: as above.
[[nodiscard]] Outcome<void> each_gpu_receipts(const authority::AuthorityClient& server,
                                              const TakeReceipts& take);

}  // namespace daymark::client
