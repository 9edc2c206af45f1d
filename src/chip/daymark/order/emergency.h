// Emergency grants (PROTOCOL §3.4): limited running time that the owner gives a chip locally when
// no licence arrives. make_emergency (content_writer.h) writes them.
//
//   grant   = COSE_Sign1 by the owner, "daymark emergency v1"
//   payload = [1, fleet, chip, issued, minutes, text]
//   Under a second-edition charter the version is 2 and the minutes granted before follow: no clock
//   decides which grant is new.
//
// A grant is not an order: it restricts nothing, needs no log and applies to one chip. The chip
// reports it in all later attestations.
#pragma once

#include <string_view>

#include "daymark/order/charter.h"

namespace daymark::order {

inline constexpr std::string_view emergency_purpose = "daymark emergency v1";
inline constexpr std::size_t emergency_size_max = 512;
inline constexpr std::size_t emergency_text_max = 200;

/// `text` views the message.
struct EmergencyGrant {
  FleetId fleet{};
  ChipId chip;
  UnixMillis issued;  ///< first edition: must increase, which prevents replays
  Millis span;        ///< powered time, in whole minutes
  std::string_view text;
  Edition edition = Edition::first;
  Millis before;  ///< second edition: all that the chip was granted before this one
};

/// Strict; verifies nothing. Errors: errc::emergency_malformed, errc::cbor_*.
[[nodiscard]] Result<EmergencyGrant> parse_emergency(ByteView payload);

/// A grant by the owner of this charter for its fleet. Errors: those of parse_emergency,
/// errc::emergency_signer, errc::order_charter for another fleet.
[[nodiscard]] Result<EmergencyGrant> verify_emergency(ByteView message, const Charter& charter);

}  // namespace daymark::order
