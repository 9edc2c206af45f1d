// The rows of `daymark gpu list`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/authority/client/client.h"

namespace daymark::client {

enum class NextEvent : std::uint8_t { none, licence_ends, suspension_starts, suspension_ends };

/// All text is safe to print.
struct ListedChip {
  std::string host;
  std::string name;
  std::string serial;
  std::string id;
  /// "released" if a release is logged, otherwise as the GPU last attested. It is empty if the GPU
  /// has never attested.
  std::string state;
  std::string reason;  ///< The name of the error that explains the state, or empty.
  NextEvent next = NextEvent::none;
  UnixMillis next_at;
  bool denied = false;
  std::optional<UnixMillis> silent_since;  ///< Set if its attestation is more than two days old.
};

/// Returns {"items":[…]} with all enrolled GPUs, or with those of `host` unless that is empty.
/// Errors: those of the client and of chips_of_host.
[[nodiscard]] Outcome<std::string> fetch_chip_list(const authority::AuthorityClient& server,
                                                   const std::string& host);

/// Sorts by host and name, so that gpu2 comes before gpu10. GPUs without a name come after those,
/// and released ones last. Fields that are missing count as empty.
[[nodiscard]] std::vector<ListedChip> listed_chips(const nlohmann::json& list, UnixMillis now);

}  // namespace daymark::client
