// What the authority shows of orders and chips, as JSON text.
#pragma once

#include <span>
#include <string>

#include "daymark/authority/licences/leaf_desk.h"
#include "daymark/authority/orders/charter_chain.h"
#include "daymark/authority/orders/order_life.h"
#include "daymark/authority/protocol/chip_details.h"
#include "daymark/authority/storage/records.h"
#include "daymark/order/charter.h"

namespace daymark::authority {

/// An order with what came of it.
struct OrderFacts {
  StoredOrder order;
  std::vector<StoredAppeal> appeals;
  std::vector<StoredOrder> confirmations;
  SuspensionEnds ends = {};
  std::optional<Digest> confirmed_order = {};  ///< For a confirmation, the suspension.
};

/// Whether the order confirms a suspension that one of these appeals is against.
[[nodiscard]] bool confirms(const StoredOrder& order, std::span<const StoredAppeal> appeals);

/// Kind, stream and place, who signed, when it was logged, binds and ends, why; the appeals against
/// it; and "life", its events with their times. `charter` is the one in force. Here and below, the
/// signers and witnesses of an older order are named from its own charter in `chain`.
[[nodiscard]] Outcome<std::string> order_view(const OrderFacts& facts,
                                              const order::Charter& charter,
                                              const CharterChain* chain = nullptr);
/// {"items":[…],"next"} of the same without appeals and life; `next` is the cursor of the page that
/// follows, or empty.
[[nodiscard]] Outcome<std::string> orders_view(std::span<const StoredOrder> orders,
                                               const order::Charter& charter,
                                               const std::string& next = {},
                                               const CharterChain* chain = nullptr);

/// {"items":[…],"next"}: what each finding says, of which chip, and when it was on record.
[[nodiscard]] Outcome<std::string> findings_view(std::span<const StoredFinding> findings,
                                                 const std::string& next = {});

/// A chip in custody with its newest leaf and the newest attestation, decoded.
struct ChipFacts {
  ChipRecord chip;
  order::StreamHead own;
  std::optional<LeafRecord> leaf;
  std::vector<Byte> attestation;          ///< as received, or empty
  std::vector<StoredOrder> orders;        ///< of its own stream
  std::vector<std::string> verdict_json;  ///< as received
  ChipDetails details = {};               // NOLINT(readability-redundant-member-init)
};

[[nodiscard]] Outcome<std::string> chip_view(const ChipFacts& facts, const order::Charter& charter,
                                             const CharterChain* chain = nullptr);
/// {"items":[…],"next"} with the short form of each chip.
[[nodiscard]] Outcome<std::string> chips_view(std::span<const ChipFacts> chips,
                                              const std::string& next = {});

}  // namespace daymark::authority
