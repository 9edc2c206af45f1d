// Who has joined a pod, and how much of it counts against other jobs (PROTOCOL §12.1).
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"

namespace daymark::cluster {

/// Who asks the register. The default is its own machine.
struct QuotaCaller {
  std::string credential = {};  // NOLINT(readability-redundant-member-init)
  /// The register's machine and operators speak for the site, as a scheduler does.
  bool is_trusted = true;
  std::uint32_t chips_max = 0;  ///< that it may back in all pods together; 0: no limit
};

/// What one credential, or one counting host, has in a pod.
struct AllocationShare {
  std::string credential;
  std::uint32_t asked = 0;    ///< the job's size by `open`; 0 for a host that counts ranks
  std::uint32_t claimed = 0;  ///< counts without chips behind it, until `claim_ends`
  TickMillis claim_ends;
  TickMillis ends;
  bool names_chips = false;           ///< it has said which of its chips work for the job
  std::set<crypto::PublicKey> chips;  ///< licensed ones
  std::uint32_t signatures = 0;       ///< that it has added to the pod
};

/// By credential, and for counts by credential and host.
using AllocationShares = std::map<std::string, AllocationShare>;

/// The credential of shares that an earlier release opened, which anybody may renew or close.
inline constexpr const char* any_credential = "*";

/// The chips behind the shares, or the largest claim that still holds.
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
