// The messages that control bursts. They share the governor's local socket and message format
// (governor/message.h), but its host answers them and they never reach the core.
//
//   [1, 72, [beacon, address, ms for a reply, tries, ms for all, busy]]  -> number of the burst
//   [1, 73, number]  -> null while it runs, then the receipt
//
// A burst is one session with a beacon, from the cookie to the receipt. The client then delivers
// the receipt to the core, as it does after a relayed session. A governor without a socket
// (firmware, or an earlier release) refuses both messages with errc::gov_operation.
#pragma once

#include <optional>
#include <variant>
#include <vector>

#include "daymark/agent/ranging_client.h"
#include "daymark/governor/message.h"
#include "daymark/ranging/receipt.h"

namespace daymark::agent {

enum class BurstOp : std::uint8_t { begin = 72, outcome = 73 };

/// The time limit of one burst, even if the request asks for more.
inline constexpr Millis burst_longest = seconds(60);
inline constexpr unsigned burst_tries_max = 16;
inline constexpr std::size_t burst_address_max = 64;

struct BurstBegin {
  BeaconRoute route;
  RangingPatience patience;
};

struct BurstQuery {
  std::uint32_t number = 0;
};

using BurstRequest = std::variant<BurstBegin, BurstQuery>;

/// Returns nothing if the request is not about a burst. The core then handles it, even if it is
/// malformed. Errors: errc::gov_message, errc::cbor_*.
[[nodiscard]] std::optional<Result<BurstRequest>> parse_burst_request(ByteView request);
[[nodiscard]] std::vector<Byte> print_burst_request(const BurstRequest& request);

/// The receipt of a burst, or nothing while it is running.
using BurstState = std::optional<std::vector<Byte>>;

// These encode the responses, which have the form [1, 0, result].
[[nodiscard]] std::vector<Byte> print_burst_number(std::uint32_t number);
[[nodiscard]] std::vector<Byte> print_burst_state(const BurstState& state);
[[nodiscard]] std::vector<Byte> print_burst_refusal(Error error);
/// Errors: the host's refusal, errc::gov_response, errc::cbor_*.
[[nodiscard]] Result<std::uint32_t> parse_burst_number(ByteView response);
[[nodiscard]] Result<BurstState> parse_burst_state(ByteView response);

}  // namespace daymark::agent
