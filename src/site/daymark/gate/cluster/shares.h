// Tracks who has joined an allocation, and how much of it counts against other jobs (PROTOCOL
// §12.1).
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"

namespace daymark::cluster {

/// The sender of a request. The default value is a client on the service's own machine.
struct QuotaCaller {
  std::string credential = {};  // NOLINT(readability-redundant-member-init)
  /// True for the service's machine and for operators. They act for the whole site, as a scheduler
  /// does.
  bool is_trusted = true;
  std::uint32_t chips_max = 0;  ///< The most GPUs that it may back in total, or 0 for no limit.
};

/// The part of an allocation that belongs to one credential, or to one host that reports ranks.
struct AllocationShare {
  std::string credential;
  std::uint32_t asked = 0;    ///< The requested job size, or 0 for a host that reports ranks.
  std::uint32_t claimed = 0;  ///< Counts until `claim_ends`, even if no GPUs back it.
  TickMillis claim_ends;
  TickMillis ends;
  bool names_chips = false;           ///< True once it has reported which GPUs work for the job.
  std::set<crypto::PublicKey> chips;  ///< The licensed GPUs that back it.
  std::uint32_t signatures = 0;       ///< How many it has added to the allocation.
};

/// Keyed by credential, or by credential and host for rank counts.
using AllocationShares = std::map<std::string, AllocationShare>;

/// The credential of shares that an earlier release opened. Anyone may renew or close them.
inline constexpr const char* any_credential = "*";

/// The number of GPUs that back the shares, or the largest unexpired claim if that is greater.
[[nodiscard]] inline std::uint32_t firm_size(const AllocationShares& shares, TickMillis now) {
  std::set<crypto::PublicKey> chips;
  std::uint32_t claimed = 0;
  std::uint32_t counted = 0;
  for (const auto& [name, share] : shares) {
    chips.insert(share.chips.begin(), share.chips.end());
    if (now >= share.claim_ends) continue;
    if (share.asked == 0) counted += share.claimed;
    claimed = std::max(claimed, share.claimed);
  }
  return std::max({claimed, counted, static_cast<std::uint32_t>(chips.size())});
}

}  // namespace daymark::cluster
