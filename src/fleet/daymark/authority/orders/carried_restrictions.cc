#include "daymark/authority/orders/carried_restrictions.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/seconds.h"
#include "daymark/cbor/encode.h"
#include "daymark/order/voucher.h"

namespace daymark::authority {

namespace {

using order::Restriction;
using order::RestrictionKind;

/// A chip keeps no more.
constexpr std::size_t carried_denials_max = 4;

Outcome<void> add_policy_terms(Records& records, Restriction& one) {
  DAYMARK_TRY(const auto stored, records.order(one.hash));
  if (!stored) return refuse(errc::authority_not_found, "policy");
  DAYMARK_TRY(const order::OrderFile file, about(order::parse_order_file(stored->file), "policy"));
  DAYMARK_TRY(const auto policy, about(order::parse_policy(file.content), "policy"));
  one.detail = policy.program_root;
  one.level_least = policy.level_least;
  return {};
}

/// The restriction as an enrolment states it.
Outcome<Restriction> completed(Records& records, const OrderDesk& orders, Restriction one) {
  if (one.kind == RestrictionKind::policy) DAYMARK_CHECK(add_policy_terms(records, one));
  if (one.is_suspension()) DAYMARK_CHECK(add_appeal_deadline(records, orders, one));
  for (UnixMillis* const time : {&one.from, &one.until, &one.appeal_deadline})
    *time = whole_seconds(*time);
  return one;
}

/// A host enrols a GPU without a serial number under its PCI address or its index, and numbers its
/// simulated GPUs. Other hosts use the same values.
bool is_host_local(const ChipRecord& chip) {
  constexpr std::size_t shortest_serial = 8;
  return chip.serial.size() < shortest_serial || chip.serial.contains(':') ||
         chip.serial.starts_with("simulated-");
}

/// Empty until the host has reported it.
Outcome<std::string> reported_host(Records& records, const ChipId& chip) {
  DAYMARK_TRY(const auto names, records.documents(DocumentKind::gpu_name, chip));
  const std::string_view label = names.empty() ? "" : text_of(names.front().body);
  return std::string(label.substr(0, label.find('/')));
}

Outcome<bool> is_same_gpu(Records& records, const ChipRecord& one, const ChipRecord& other) {
  if (one.chip == other.chip) return false;
  if (!is_host_local(one)) return true;
  DAYMARK_TRY(const std::string host, reported_host(records, one.chip));
  DAYMARK_TRY(const std::string other_host, reported_host(records, other.chip));
  return !host.empty() && host == other_host;
}

/// Removes the earliest of the selected restrictions until only `most` are left.
template <class Predicate>
void keep_latest(std::vector<Restriction>& list, std::size_t most, Predicate is_selected) {
  while (std::cmp_greater(std::ranges::count_if(list, is_selected), most))
    list.erase(std::ranges::find_if(list, is_selected));
}

}  // namespace

Outcome<CarriedRestrictions> CarriedRestrictions::read(Records& records, const OrderDesk& orders,
                                                       UnixMillis now) {
  CarriedRestrictions out(records, now);
  if (!orders.is_third_edition()) return out;
  DAYMARK_CHECK(orders.refresh_denials());
  DAYMARK_TRY(const auto of_fleet, orders.restrictions_on(std::nullopt));
  for (const LoggedRestriction& one : of_fleet) {
    if (one.charter == orders.charters().in_force(now).hash) continue;
    DAYMARK_TRY(out.of_fleet_.emplace_back(), completed(records, orders, one.restriction));
  }
  DAYMARK_TRY(const std::set<ChipId> chips, orders.restricted_chips());
  DAYMARK_TRY(const auto known, records.chips_among(std::vector(chips.begin(), chips.end())));
  for (const HeldChip& held : known) {
    if (held.chip.released || held.chip.serial.empty()) continue;
    DAYMARK_TRY(const auto standing, orders.restrictions_on(held.chip.chip));
    RestrictedChip restricted{held.chip, {}};
    for (const auto& [one, charter, logged] : standing) {
      if (!one.is_for_chip()) continue;
      DAYMARK_TRY(restricted.restrictions.emplace_back(), completed(records, orders, one));
    }
    if (!restricted.restrictions.empty())
      out.by_serial_.emplace(held.chip.serial, std::move(restricted));
  }
  return out;
}

Outcome<std::vector<Restriction>> CarriedRestrictions::list_for(const ChipRecord& chip) const {
  std::vector<Restriction> out = of_fleet_;
  for (auto [at, end] = by_serial_.equal_range(chip.serial); at != end; ++at) {
    DAYMARK_TRY(const bool is_same, is_same_gpu(*records_, chip, at->second.record));
    if (is_same) std::ranges::copy(at->second.restrictions, std::back_inserter(out));
  }
  std::ranges::sort(out, {}, [](const Restriction& one) { return std::tie(one.issued, one.hash); });
  out.erase(std::ranges::unique(out, {}, &Restriction::hash).begin(), out.end());
  keep_latest(out, carried_denials_max, [](const Restriction& one) { return one.is_denial(); });
  keep_latest(out, 1,
              [](const Restriction& one) { return one.kind == RestrictionKind::chip_suspension; });
  return out;
}

Outcome<std::vector<Byte>> CarriedRestrictions::for_chip(const ChipRecord& chip) const {
  DAYMARK_TRY(const std::vector<Restriction> list, list_for(chip));
  if (list.empty()) return std::vector<Byte>{};
  return cbor::encode([&](cbor::Writer& writer) { order::put_carried(list, writer); });
}

Outcome<void> CarriedRestrictions::check(ByteView enrolment) const {
  DAYMARK_TRY(const order::EnrolContent content, about(order::parse_enrol(enrolment), "order"));
  DAYMARK_TRY(const ChipRecord chip, enrolled_chip(enrolment));
  DAYMARK_TRY(std::vector<Restriction> due, list_for(chip));
  order::CarriedList list;
  DAYMARK_CHECK(about(order::parse_carried_into(content.carried, list), "order"));
  std::vector<Restriction> carried(list.list().begin(), list.list().end());
  for (std::vector<Restriction>* const one : {&due, &carried})
    std::erase_if(*one, [&](const Restriction& restriction) { return restriction.until <= now_; });
  if (carried == due) return {};
  return refuse(
      errc::authority_order_overtaken, "enrolment",
      "it does not carry the restrictions that now apply to this GPU; admit the GPU again");
}

Outcome<void> add_appeal_deadline(Records& records, const OrderDesk& orders, Restriction& one) {
  DAYMARK_TRY(const std::vector<StoredAppeal> appeals, records.appeals(one.hash));
  if (appeals.empty()) return {};
  const StoredAppeal& appeal = appeals.front();
  DAYMARK_TRY(
      const order::Charter charter,
      about(order::parse_charter(orders.charters().in_force(appeal.logged_at).encoded), "charter"));
  one.detail = appeal.hash;
  one.appeal_deadline = appeal.logged_at + charter.bounds.appeal;
  const auto confirmations = orders.history().confirmations({&appeal, 1});
  if (!confirmations.empty() && confirmations.front().logged.logged_at <= one.appeal_deadline)
    one.appeal_deadline = one.until;
  return {};
}

Outcome<ChipRecord> enrolled_chip(ByteView content) {
  DAYMARK_TRY(const order::EnrolContent enrolment, about(order::parse_enrol(content), "order"));
  DAYMARK_TRY(const order::ChipLabel label,
              about(order::parse_chip_label(enrolment.voucher), "voucher"));
  return ChipRecord{crypto::chip_id(enrolment.chip), enrolment.chip, 0, std::string(label.model),
                    std::string(label.serial)};
}

Outcome<void> record_carried(Records& records, const ParsedFile& enrolment) {
  DAYMARK_TRY(const auto content, about(order::parse_enrol(enrolment.file.content), "order"));
  order::CarriedList list;
  DAYMARK_CHECK(about(order::parse_carried_into(content.carried, list), "order"));
  if (std::ranges::none_of(list.list(), &Restriction::is_for_chip)) return {};
  const order::Order& order = enrolment.order;
  return records.put_document({DocumentKind::carried,
                               crypto::chip_id(content.chip),
                               {order.charter.begin(), order.charter.end()},
                               {content.carried.begin(), content.carried.end()},
                               order.issued});
}

}  // namespace daymark::authority
