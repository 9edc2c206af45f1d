// A table of every message that a chip accepts (a Door), with the parts of the state that it may
// change. docs/reference/governor-messages.md is generated from it, and the model checker in
// tests/explore compares each step with it.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "daymark/governor/message.h"
#include "daymark/governor/state.h"

namespace daymark::governor {

/// The parts of a chip's state that can change. No message changes its key, the maker's key, the
/// digest of the running image, the level or the peak performance.
enum class Part : std::uint8_t {
  nonce,         ///< for an enrolment
  life,          ///< unprovisioned, enrolled, released
  charter,       ///< the current one, and the pending or previous one
  own_position,  ///< record of the chip's own orders
  fleet_position,
  checkpoint,  ///< newest that proved an order
  licence,     ///< its validity, its terms and pending terms
  used,        ///< the allowance that has been used
  denial,
  request,     ///< outstanding renewal request
  places,      ///< the latest order of each kind
  suspension,  ///< announced and active, with their appeals, and what was served
  taken,       ///< chain of all orders that changed something
  policy,      ///< in force and waiting
  firmware,    ///< approved and waiting
  grace,       ///< what is left, and when the chip lapsed
  emergency,
  ledger,
  refusals,
  clock,    ///< This and the following are lost with power.
  session,  ///< with a beacon
  permit,   ///< the running one
};
inline constexpr std::size_t part_count = 22;

/// Bit i: Part i.
using PartSet = std::uint32_t;

/// One message type, or one kind of order inside `apply`.
struct Door {
  std::uint8_t number = 0;  ///< Op or OrderKind
  std::string_view name;
  std::string_view who;    ///< who authorises it; any caller can send it
  std::string_view needs;  ///< otherwise it is refused, which changes only `refusals`
  PartSet changes = 0;
};

/// One for each Op, in the order of their numbers.
[[nodiscard]] std::span<const Door> message_doors();
/// One for each order::OrderKind, in the order of their numbers.
[[nodiscard]] std::span<const Door> order_doors();

[[nodiscard]] std::string_view name_of(Part part);

/// Which of the saved parts differ.
[[nodiscard]] PartSet changed_parts(const State& a, const State& b);

/// docs/reference/governor-messages.md.
[[nodiscard]] std::string print_doors();

}  // namespace daymark::governor
