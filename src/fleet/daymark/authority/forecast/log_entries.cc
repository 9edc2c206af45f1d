#include "daymark/authority/forecast/log_entries.h"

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

}  // namespace daymark::authority::forecast
