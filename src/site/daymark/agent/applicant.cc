#include "daymark/agent/applicant.h"

#include <limits>
#include <memory>
#include <ranges>

#include "daymark/order/errors.h"
#include "daymark/order/named.h"
#include "daymark/order/order.h"
#include "daymark/order/proven.h"

namespace daymark::agent {

namespace {

bool is_enrolment(const governor::OrderParts& parts) {
  const auto parsed = order::parse_signed_order(parts.envelope);
  return parsed && parsed->order.kind == order::OrderKind::enrol;
}

/// Applies each amendment among `orders` that is valid under the charter before it and has taken
/// effect, until `wanted` is reached. The orders are in the order of the log.
bool is_amended_into(ByteView trusted, ByteView wanted,
                     const std::vector<governor::OrderParts>& orders, UnixMillis now) {
  const auto scratch = std::make_unique<order::ProofScratch>();
  for (const governor::OrderParts& parts : orders) {
    const Result<order::Charter> charter = order::parse_charter(trusted);
    if (!charter) return false;
    const auto proven = order::prove_order(parts.view(), *charter, *scratch);
    if (!proven || proven->order().kind != order::OrderKind::amend) continue;
    if (proven->binds_at() > now) return false;
    trusted = parts.content;
    if (equal(trusted, wanted)) return true;
  }
  return false;
}

}  // namespace

Outcome<bool> Applicant::step() {
  DAYMARK_TRY(const governor::OwnedStatus status, chip_.status());
  if (status.status.standing != governor::Standing::unprovisioned) return true;
  if (policy_.may_ask && !policy_.may_ask()) return false;
  DAYMARK_TRY(const std::vector<Byte> charter, authority_.charter());
  DAYMARK_TRY(const authority::Admission admission, ask_admission(chip_, charter, label_));
  DAYMARK_TRY(const bool accepted, authority_.post_admission(admission));
  // The request commits the GPU to nothing, and a host may read a GPU's feed only after it.
  const ChipId chip = crypto::chip_id(admission.chip);
  DAYMARK_CHECK(adopt_charter(chip, charter));
  if (!accepted) return false;
  return take_order(chip, charter);
}

/// The amendments come from the GPU's feed, which the authorities of all releases serve.
Outcome<void> Applicant::adopt_charter(const ChipId& chip, const std::vector<Byte>& charter) {
  const std::vector<Byte>& trusted = policy_.trusted_charter;
  if (trusted.empty() || charter == adopted_) return {};
  if (charter != trusted) {
    DAYMARK_TRY(const auto orders, authority_.orders_for(chip, crypto::sha256(trusted)));
    if (!is_amended_into(trusted, charter, orders, policy_.clock->now())) {
      return refuse(errc::order_charter, authority_.url(),
                    "the authority's charter does not follow from the one that this machine "
                    "trusts; check the authority's address and this machine's clock");
    }
  }
  DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(charter), "charter"));
  const order::Party* const maker = order::maker_of(parsed);
  if (maker != nullptr) DAYMARK_CHECK(policy_.set_maker(maker->key));
  adopted_ = charter;
  return {};
}

/// The enrolment order appears in the GPU's feed once it is in the log.
Outcome<bool> Applicant::take_order(const ChipId& chip, const std::vector<Byte>& charter) {
  constexpr auto none_of_the_fleet =
      static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  DAYMARK_TRY(const auto orders, authority_.feed(chip, none_of_the_fleet, 0));
  for (const governor::OrderParts& order : orders | std::views::reverse) {
    if (!is_enrolment(order)) continue;
    DAYMARK_TRY(const auto receipt, chip_.enrol(order, charter));
    DAYMARK_CHECK(authority_.post_receipt(receipt.bytes));
    return true;
  }
  return false;
}

}  // namespace daymark::agent
