#include "daymark/authority/forecast/references.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/order/carried.h"

namespace daymark::authority::forecast {

namespace {

/// Whether the suspension names the GPU, or the GPU's enrolment carried it.
Outcome<bool> applies_to(Records& records, const ParsedFile& suspension, const ChipId& chip) {
  DAYMARK_TRY(const auto scope, about(order::parse_scope(suspension.file.content), "order"));
  const auto targets = scope.target_list();
  if (std::ranges::find(targets, chip, &order::Target::chip) != targets.end()) return true;
  DAYMARK_TRY(const auto documents, records.documents(DocumentKind::carried, chip));
  for (const Document& document : documents) {
    order::CarriedList carried;
    DAYMARK_CHECK(about(order::parse_carried_into(document.body, carried), "enrolment"));
    const auto list = carried.list();
    if (std::ranges::find(list, suspension.order.hash, &order::Restriction::hash) != list.end())
      return true;
  }
  return false;
}

Outcome<std::string> wrong_confirmation(Records& records, const CharterChain& charters,
                                        const ParsedFile& parsed, UnixMillis now) {
  DAYMARK_TRY(const auto scope, about(order::parse_scope(parsed.file.content), "order"));
  DAYMARK_TRY(const auto appealed, find_appealed(records, scope.appeal));
  if (!appealed) return "the log has no appeal with that hash";
  const ParsedFile& suspension = *appealed->suspension;
  DAYMARK_TRY(
      const order::Charter charter,
      about(order::parse_charter(charters.in_force(appealed->appealed_at).encoded), "charter"));
  const UnixMillis deadline = appealed->appealed_at + charter.bounds.appeal;
  if (now > deadline) return "the time for a confirmation ended at " + to_rfc3339(deadline);
  if (suspension.order.stream() == order::Stream::fleet) {
    return scope.target_count == 0 ? "" : "the suspension is for the whole fleet, so omit --chip";
  }
  for (const order::Target& target : scope.target_list()) {
    DAYMARK_TRY(const bool is_suspended, applies_to(records, suspension, target.chip));
    if (!is_suspended)
      return fmt::format("the suspension is not for the GPU {}", to_hex(target.chip.view()));
  }
  if (scope.target_count > 0) return "";
  return fmt::format("name the GPUs of the suspension {} with --chip",
                     to_hex(suspension.order.hash));
}

Outcome<std::string> wrong_ending(Records& records, const ParsedFile& amendment) {
  DAYMARK_TRY(const auto next, about(order::parse_charter(amendment.file.content), "order"));
  for (std::size_t at = 0; at < next.ends.size(); at += sizeof(Digest)) {
    const ByteView hash = next.ends.subspan(at, sizeof(Digest));
    DAYMARK_TRY(const bool is_known, is_known_restriction(records, hash));
    if (!is_known)
      return fmt::format("it ends {}, which is no suspension, policy or finding", to_hex(hash));
  }
  return "";
}

}  // namespace

Outcome<std::optional<AppealedSuspension>> find_appealed(Records& records, ByteView appeal) {
  DAYMARK_TRY(const std::vector<StoredOrder> orders, records.binding_orders());
  for (const StoredOrder& stored : orders) {
    if (stored.kind != order::OrderKind::suspend) continue;
    DAYMARK_TRY(const std::vector<StoredAppeal> appeals, records.appeals(stored.hash));
    const auto is_named = [&](const StoredAppeal& one) { return equal(one.hash, appeal); };
    const auto found = std::ranges::find_if(appeals, is_named);
    if (found == appeals.end()) continue;
    DAYMARK_TRY(auto suspension, parse_file(stored.file));
    return AppealedSuspension{std::move(suspension), found->logged_at};
  }
  return std::nullopt;
}

Outcome<bool> is_known_restriction(Records& records, ByteView hash) {
  Digest digest{};
  copy_bytes(hash, digest);
  DAYMARK_TRY(const auto stored, records.order(digest));
  if (stored)
    return stored->kind == order::OrderKind::suspend || stored->kind == order::OrderKind::policy;
  DAYMARK_TRY(const auto finding, records.finding(digest));
  return finding.has_value();
}

Outcome<std::string> wrong_reference(Records& records, const CharterChain& charters,
                                     const ParsedFile& parsed, UnixMillis now) {
  if (parsed.order.is_confirmation()) return wrong_confirmation(records, charters, parsed, now);
  if (parsed.order.kind == order::OrderKind::amend) return wrong_ending(records, parsed);
  return "";
}

}  // namespace daymark::authority::forecast
