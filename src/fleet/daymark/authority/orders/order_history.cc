#include "daymark/authority/orders/order_history.h"

#include <algorithm>

namespace daymark::authority {

void OrderHistory::add(const ParsedFile& parsed, const LogPlace& logged) {
  const order::OrderKind kind = parsed.order.kind;
  if (kind == order::OrderKind::enrol || kind == order::OrderKind::license) return;
  const MutexLock lock(mutex_);
  Entry& entry = entries_[parsed.order.hash];
  if (entry.logged == unlogged) entry.logged = logged;
  if (entry.parsed) return;
  // An order refers to the bytes of its payload, so the copy is parsed again. That can't fail.
  auto copy = std::make_shared<ParsedFile>();
  copy->file = parsed.file;
  copy->order = *order::parse_order(copy->file.payload);
  entry.parsed = std::move(copy);
}

std::vector<OrderHistory::Entry> OrderHistory::all() const {
  const MutexLock lock(mutex_);
  std::vector<Entry> out;
  out.reserve(entries_.size());
  for (const auto& [hash, entry] : entries_)
    out.push_back(entry);
  std::ranges::stable_sort(out, {}, &Entry::logged);
  return out;
}

std::shared_ptr<const ParsedFile> OrderHistory::find(const Digest& hash) const {
  const MutexLock lock(mutex_);
  const auto found = entries_.find(hash);
  return found == entries_.end() ? nullptr : found->second.parsed;
}

std::vector<OrderHistory::Entry> OrderHistory::confirmations(
    std::span<const StoredAppeal> appeals) const {
  if (appeals.empty()) return {};
  std::vector<Entry> out = all();
  std::erase_if(out, [&](const Entry& entry) {
    if (!entry.parsed->order.is_confirmation()) return true;
    const auto scope = order::parse_scope(entry.parsed->file.content);
    const auto is_named = [&](const StoredAppeal& one) { return equal(scope->appeal, one.hash); };
    return !scope || std::ranges::none_of(appeals, is_named);
  });
  return out;
}

}  // namespace daymark::authority
