#include "daymark/authority/forecast/log_entries.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/order/carried.h"

namespace daymark::authority::forecast {

Outcome<LogEntries> LogEntries::read(Records& records, const OrderDesk& orders) {
  LogEntries out(records, orders);
  DAYMARK_TRY(std::vector<StoredAppeal> appeals, records.all_appeals());
  for (StoredAppeal& appeal : appeals) {
    if (auto suspension = orders.history().find(appeal.order))
      out.suspension_by_appeal_[appeal.hash] = {std::move(suspension), appeal.logged_at};
    std::vector<StoredAppeal>& against_order = out.appeals_by_order_[appeal.order];
    against_order.push_back(std::move(appeal));
  }
  return out;
}

std::span<const StoredAppeal> LogEntries::appeals_against(const Digest& order) const {
  const auto found = appeals_by_order_.find(order);
  if (found == appeals_by_order_.end()) return {};
  return found->second;
}

std::optional<AppealedSuspension> LogEntries::find_appealed(ByteView appeal) const {
  Digest digest{};
  if (appeal.size() != digest.size()) return std::nullopt;
  copy_bytes(appeal, digest);
  const auto found = suspension_by_appeal_.find(digest);
  if (found == suspension_by_appeal_.end()) return std::nullopt;
  return found->second;
}

Outcome<bool> LogEntries::is_known_restriction(ByteView hash) const {
  const auto restricts = [](order::OrderKind kind) {
    return kind == order::OrderKind::suspend || kind == order::OrderKind::policy;
  };
  Digest digest{};
  copy_bytes(hash, digest);
  if (const auto logged = orders_->history().find(digest)) return restricts(logged->order.kind);
  DAYMARK_TRY(const auto pending, records_->order(digest));
  if (pending) return restricts(pending->kind);
  DAYMARK_TRY(const auto finding, records_->finding(digest));
  return finding.has_value();
}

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

Outcome<std::string> wrong_confirmation(const LogEntries& log, const ParsedFile& parsed,
                                        UnixMillis now) {
  DAYMARK_TRY(const auto scope, about(order::parse_scope(parsed.file.content), "order"));
  const auto appealed = log.find_appealed(scope.appeal);
  if (!appealed) return "the log has no appeal with that hash";
  const ParsedFile& suspension = *appealed->suspension;
  const CharterChain& charters = log.orders().charters();
  DAYMARK_TRY(
      const order::Charter charter,
      about(order::parse_charter(charters.in_force(appealed->appealed_at).encoded), "charter"));
  const UnixMillis deadline = appealed->appealed_at + charter.bounds.appeal;
  if (now > deadline) return "the time for a confirmation ended at " + to_rfc3339(deadline);
  if (suspension.order.stream() == order::Stream::fleet) {
    return scope.target_count == 0 ? "" : "the suspension is for the whole fleet, so omit --gpu";
  }
  for (const order::Target& target : scope.target_list()) {
    DAYMARK_TRY(const bool is_suspended, applies_to(log.records(), suspension, target.chip));
    if (!is_suspended)
      return fmt::format("the suspension is not for the GPU {}", to_hex(target.chip.view()));
  }
  if (scope.target_count > 0) return "";
  return fmt::format("name the GPUs of the suspension {} with --gpu",
                     to_hex(suspension.order.hash));
}

Outcome<std::string> wrong_ending(const LogEntries& log, const ParsedFile& amendment) {
  DAYMARK_TRY(const auto next, about(order::parse_charter(amendment.file.content), "order"));
  for (std::size_t at = 0; at < next.ends.size(); at += sizeof(Digest)) {
    const ByteView hash = next.ends.subspan(at, sizeof(Digest));
    DAYMARK_TRY(const bool is_known, log.is_known_restriction(hash));
    if (!is_known)
      return fmt::format("it ends {}, which is no suspension, policy or finding", to_hex(hash));
  }
  return "";
}

}  // namespace

Outcome<std::string> wrong_reference(const LogEntries& log, const ParsedFile& parsed,
                                     UnixMillis now) {
  if (parsed.order.is_confirmation()) return wrong_confirmation(log, parsed, now);
  if (parsed.order.kind == order::OrderKind::amend) return wrong_ending(log, parsed);
  return "";
}

}  // namespace daymark::authority::forecast
