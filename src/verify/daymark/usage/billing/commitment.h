// The log entry that commits to the head of the fleet's usage ledger (ledger_head.h). It shows the
// public the period, and nothing about the usage.
#pragma once

#include <string_view>
#include <vector>

#include "daymark/order/charter.h"
#include "daymark/tlog/proof.h"
#include "daymark/usage/gpu_time.h"

namespace daymark::billing {

struct Commitment {
  FleetId fleet{};
  usage::TimeRange range;
  Digest root{};
};

[[nodiscard]] std::vector<Byte> print_commitment(const Commitment& commitment);
/// Errors: errc::cbor_*, also for every other kind of entry.
[[nodiscard]] Result<Commitment> parse_commitment(ByteView entry);

/// Checks that the entry is in the charter's log, with its witnesses and a mirror. Errors: those of
/// tlog::verify_witnessed and tlog::verify_mirrored.
[[nodiscard]] Result<tlog::LoggedEntry> verify_committed(ByteView entry, std::string_view log_proof,
                                                         const order::Charter& charter);

}  // namespace daymark::billing
