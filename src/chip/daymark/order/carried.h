// The restrictions that an enrolment carries to its chip (PROTOCOL §14.4).
//
// A new chip can't verify an order that names an earlier chip ID or an earlier charter. Its
// enrolment therefore states what such orders still impose, under the owner's signature.
//
//   carried = [1*8 [kind, hash, issued, from, until, detail, appeal deadline, level]]
#pragma once

#include <algorithm>
#include <array>
#include <span>

#include "daymark/cbor/writer.h"
#include "daymark/order/charter.h"

namespace daymark::order {

inline constexpr std::size_t carried_max = 8;

enum class RestrictionKind : std::uint8_t {
  policy = 0,
  fleet_suspension = 1,
  chip_suspension = 2,
  fleet_denial = 3,
  chip_denial = 4,
};

/// A policy, suspension or denial that is announced or in force.
struct Restriction {
  RestrictionKind kind = RestrictionKind::policy;
  Digest hash{};      ///< of the order or the finding
  UnixMillis issued;  ///< For a denial, when the finding was decided.
  UnixMillis from;
  UnixMillis until;
  Digest detail{};  ///< A policy's program root, the appeal against a suspension, or zeros.
  UnixMillis appeal_deadline;    ///< An appealed suspension ends then, unless it is confirmed.
  std::uint8_t level_least = 0;  ///< of a policy

  [[nodiscard]] bool is_denial() const { return kind >= RestrictionKind::fleet_denial; }

  [[nodiscard]] bool is_suspension() const {
    return kind != RestrictionKind::policy && !is_denial();
  }

  [[nodiscard]] bool is_for_chip() const {
    return kind == RestrictionKind::chip_suspension || kind == RestrictionKind::chip_denial;
  }

  /// When it ends if nothing more is signed.
  [[nodiscard]] UnixMillis end() const {
    return appeal_deadline.value == 0 ? until : std::min(until, appeal_deadline);
  }

  friend bool operator==(const Restriction&, const Restriction&) = default;
};

struct CarriedList {
  std::size_t count = 0;
  std::array<Restriction, carried_max> items{};

  [[nodiscard]] std::span<const Restriction> list() const { return std::span(items).first(count); }
};

/// How long a restriction of this kind may last under the charter.
[[nodiscard]] Millis longest_restriction(RestrictionKind kind, const Charter& charter);

/// Empty input is an empty list. Errors: errc::order_content, errc::cbor_*.
[[nodiscard]] Result<void> parse_carried_into(ByteView encoded, CarriedList& out);
void put_carried(std::span<const Restriction> restrictions, cbor::Writer& out);

}  // namespace daymark::order
