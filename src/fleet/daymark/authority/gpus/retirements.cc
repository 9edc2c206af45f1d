#include "daymark/authority/gpus/retirements.h"

#include <algorithm>
#include <array>

#include "daymark/authority/authority.h"
#include "daymark/authority/routes/routes.h"
#include "daymark/order/finding.h"

namespace daymark::authority {

namespace {

/// An order must be logged within 14 days of its issue (PROTOCOL §2.6).
constexpr Millis retirement_life = days(14) + release_fetch_time + days(1);
constexpr std::uint64_t brought_chips_max = 4096;

constexpr auto release_routes = std::to_array<std::string_view>(
    {"/sync", "/feed", "/amendments/*", "/orders/*/message", "/orders/*/appeals", "/receipts"});

/// The IDs of the enrolled GPUs that a credential has brought, one after the other.
Outcome<std::vector<Byte>> chips_brought_by(Records& records, const std::string& credential) {
  DAYMARK_TRY(const auto hosts,
              records.find_documents(DocumentKind::host, credential, brought_chips_max));
  std::vector<Byte> out;
  for (const Document& one : hosts) {
    DAYMARK_TRY(const auto record, records.chip(one.chip));
    if (!record || !one.subject.empty()) continue;
    out.insert(out.end(), one.chip.bytes.begin(), one.chip.bytes.end());
  }
  return out;
}

/// True if the GPU has confirmed its release, or has not done so for `patience`.
Outcome<bool> is_release_delivered(Authority& authority, const ChipId& chip, Millis patience) {
  Records& records = authority.records();
  DAYMARK_TRY(const auto record, records.chip(chip));
  if (!record || !record->released) return false;
  DAYMARK_TRY(const auto receipts, records.documents(DocumentKind::receipt, chip));
  DAYMARK_TRY(const auto orders, authority.orders().orders_for({chip, Digest{}}));
  for (const HandedOrder& handed : orders) {
    if (order::is_finding_entry(handed.envelope)) continue;
    DAYMARK_TRY(const auto read, about(order::parse_signed_order(handed.envelope), "order"));
    if (read.order.kind != order::OrderKind::release) continue;
    const auto confirms = [&](const Document& one) { return equal(one.subject, read.order.hash); };
    if (std::ranges::any_of(receipts, confirms)) return true;
    DAYMARK_TRY(const auto stored, records.order(read.order.hash));
    return stored && stored->publication &&
           authority.clock().now() >= stored->publication->logged_at + patience;
  }
  return false;
}

std::vector<ChipId> scheduled_chips(ByteView ids) {
  std::vector<ChipId> out;
  for (; ids.size() >= ChipId::size; ids = ids.subspan(ChipId::size))
    std::ranges::copy(ids.first(ChipId::size), out.emplace_back().bytes.begin());
  return out;
}

Outcome<bool> are_releases_delivered(Authority& authority, ByteView chips, Millis patience) {
  for (const ChipId& chip : scheduled_chips(chips)) {
    DAYMARK_TRY(const bool is_delivered, is_release_delivered(authority, chip, patience));
    if (!is_delivered) return false;
  }
  return true;
}

/// A host that has been given another GPU in the meantime keeps its credential.
Outcome<bool> has_no_chip_left(Authority& authority, const std::string& credential) {
  DAYMARK_TRY(const std::vector<Byte> chips, chips_brought_by(authority.records(), credential));
  return are_releases_delivered(authority, chips, release_fetch_time);
}

Outcome<bool> has_schedule_lapsed(Authority& authority, const Document& schedule) {
  if (authority.clock().now() < schedule.received + retirement_life) return false;
  DAYMARK_TRY(const auto held, authority.records().chips_among(scheduled_chips(schedule.body)));
  return !std::ranges::all_of(held, [](const HeldChip& one) { return one.chip.released; });
}

/// Returns true if the schedule is finished.
Outcome<bool> revoke_if_due(Authority& authority, const Document& schedule) {
  const std::string credential(text_of(schedule.subject));
  DAYMARK_TRY(const bool is_due,
              are_releases_delivered(authority, schedule.body, release_fetch_time_max));
  if (!is_due) return has_schedule_lapsed(authority, schedule);
  DAYMARK_TRY(const bool has_none_left, has_no_chip_left(authority, credential));
  if (!has_none_left) return true;
  const Outcome<void> removed = authority.grants().remove(credential);
  if (removed || removed.error().error.code == errc::authority_grant_unknown) return true;
  return std::unexpected(removed.error());
}

}  // namespace

Outcome<std::size_t> schedule_retirement(Authority& authority, const std::string& credential) {
  DAYMARK_TRY(const auto grants, authority.grants().current());
  const std::optional<Grant> grant = grants->find(credential);
  if (!grant || grant->scope.role != Role::agent || grant->scope.purpose != Purpose::host) {
    return refuse(errc::authority_not_found, credential);
  }
  DAYMARK_TRY(const std::vector<Byte> chips, chips_brought_by(authority.records(), credential));
  if (chips.empty()) return refuse(errc::authority_not_found, credential);
  DAYMARK_CHECK(authority.records().put_document({DocumentKind::retirement,
                                                  {},
                                                  {credential.begin(), credential.end()},
                                                  chips,
                                                  authority.clock().now()}));
  return chips.size() / ChipId::size;
}

Outcome<void> end_retired_credentials(Authority& authority) {
  const auto lock = authority.lock();
  DAYMARK_TRY(const auto schedules, authority.records().documents(DocumentKind::retirement, {}));
  for (const Document& schedule : schedules) {
    DAYMARK_TRY(const bool is_finished, revoke_if_due(authority, schedule));
    if (is_finished) DAYMARK_CHECK(authority.records().remove_document(schedule));
  }
  return {};
}

Outcome<void> check_not_retired(Authority& authority, const Route& route, const Caller& caller) {
  if (caller.purpose != Purpose::host || std::ranges::count(release_routes, route.pattern) != 0)
    return {};
  DAYMARK_TRY(const auto schedules, authority.records().documents(DocumentKind::retirement, {}));
  const auto schedule = std::ranges::find_if(
      schedules, [&](const Document& one) { return text_of(one.subject) == caller.grant; });
  if (schedule == schedules.end()) return {};
  DAYMARK_TRY(const bool is_due,
              are_releases_delivered(authority, schedule->body, release_fetch_time));
  if (!is_due) return {};
  DAYMARK_TRY(const bool has_none_left, has_no_chip_left(authority, caller.grant));
  if (!has_none_left) return {};
  return refuse(errc::authority_credential_unknown, std::string(route.pattern),
                "its host has been retired");
}

}  // namespace daymark::authority
