// Parses a list of allowed destinations. The format is described in docs/guides/audit-host.md.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

/// The maximum size of a list file, and the maximum number of addresses and networks in it.
inline constexpr std::size_t allow_list_size_max = 1UL << 20;
inline constexpr std::size_t allow_rules_max = 4'096;

struct PortRange {
  std::uint16_t first = 0;
  std::uint16_t last = 0;
};

struct AllowRule {
  Address network;  ///< The bits after the prefix are zero.
  unsigned prefix_bits = 0;
  std::optional<std::uint8_t> protocol;
  std::optional<PortRange> ports;  ///< Local ports if `inbound`, otherwise remote ports.
  bool inbound = false;            ///< Only for connections that the peer opened.
};

struct AllowList {
  std::vector<AllowRule> rules;
  std::vector<std::string> entries;  ///< The lines without their comments, in printable ASCII.
};

/// Returns the name of an IANA protocol number in lists and reports, such as "tcp" or "ip-47".
[[nodiscard]] std::string protocol_name(std::uint8_t protocol);

/// Returns `address` with all bits after the first `prefix_bits` cleared.
[[nodiscard]] Address network_of(Address address, unsigned prefix_bits);

/// Detects the encoding, and never resolves a host name. An empty list allows nothing.
/// Errors: errc::egress_allow_* with `file`, the line number and the line; those of decode_text.
[[nodiscard]] Outcome<AllowList> parse_allow_list(std::string content, const std::string& file);

}  // namespace daymark::egress
