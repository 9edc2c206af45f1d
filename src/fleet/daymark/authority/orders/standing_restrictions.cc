#include "daymark/authority/orders/standing_restrictions.h"

#include <algorithm>
#include <tuple>

#include "daymark/authority/orders/denial_cases.h"
#include "daymark/order/finding.h"

namespace daymark::authority {

namespace {

using order::OrderPlace;
using order::Restriction;
using order::RestrictionKind;

std::optional<RestrictionKind> restriction_kind_of(const BindingOrder& order) {
  if (order.place == OrderPlace::policy) return RestrictionKind::policy;
  if (order.place == OrderPlace::fleet_suspension) return RestrictionKind::fleet_suspension;
  if (order.place == OrderPlace::chip_suspension) return RestrictionKind::chip_suspension;
  return std::nullopt;
}

/// Its end after the amendments since it was logged, as a chip computes it.
UnixMillis end_after_amendments(std::span<const CharterLink* const> links,
                                const LoggedRestriction& logged, UnixMillis now) {
  const Restriction& one = logged.restriction;
  const std::size_t position = position_in(links, logged.charter);
  if (position == links.size()) return {};
  UnixMillis end = one.until;
  for (const CharterLink* const link : links.subspan(position + 1)) {
    const RestrictionRules& rules = link->rules;
    if (!rules.inherits() || std::ranges::count(rules.ends, one.hash) != 0) return {};
    if (one.is_denial()) end = std::min(end, one.from + rules.lapsed_longest);
    if (one.is_suspension()) end = std::min(end, one.from + rules.suspension_longest);
    if (end.value == 0) end = link->charter.from + days(365);
  }
  // A policy of the first edition has no end while that edition lasts.
  return end.value == 0 ? now + days(365) : end;
}

bool is_lifted(const Restriction& one, std::span<const BindingOrder> orders) {
  if (one.is_denial()) return latest_restoration(orders) >= one.issued;
  return one.is_suspension() && std::ranges::any_of(orders, [&](const BindingOrder& order) {
           const bool covers = order.place == OrderPlace::chip_resume ||
                               (order.place == OrderPlace::fleet_resume &&
                                one.kind == RestrictionKind::fleet_suspension);
           return covers && order.issued >= one.issued;
         });
}

/// A later suspension ends the one before at once, and a later policy when it takes effect.
bool is_replaced(const Restriction& one, std::span<const LoggedRestriction> all, UnixMillis now) {
  return !one.is_denial() && std::ranges::any_of(all, [&](const LoggedRestriction& logged) {
    const Restriction& other = logged.restriction;
    return other.kind == one.kind &&
           std::tie(other.issued, other.hash) > std::tie(one.issued, one.hash) &&
           (one.is_suspension() || other.from <= now);
  });
}

}  // namespace

UnixMillis latest_restoration(std::span<const BindingOrder> orders) {
  UnixMillis out;
  for (const BindingOrder& order : orders)
    if (order.kind == order::OrderKind::resume && !order.place) out = std::max(out, order.issued);
  return out;
}

std::vector<LoggedRestriction> standing_restrictions(std::span<const CharterLink* const> links,
                                                     std::span<const BindingOrder> orders,
                                                     std::span<const LoggedRestriction> others,
                                                     UnixMillis now) {
  std::vector<LoggedRestriction> all(others.begin(), others.end());
  for (const BindingOrder& order : orders) {
    const auto kind = restriction_kind_of(order);
    if (!kind) continue;
    const Restriction one{*kind, order.hash, order.issued, order.binds_at, order.until, {}, {}};
    all.push_back({one, order.charter, order.logged});
  }
  std::vector<LoggedRestriction> out;
  for (LoggedRestriction logged : all) {
    Restriction& one = logged.restriction;
    one.until = end_after_amendments(links, logged, now);
    if (one.until > now && !is_lifted(one, orders) && !is_replaced(one, all, now))
      out.push_back(logged);
  }
  std::ranges::sort(out, {}, [](const LoggedRestriction& logged) {
    return std::tie(logged.restriction.issued, logged.restriction.hash);
  });
  return out;
}

namespace {

constexpr std::uint64_t findings_at_once = 256;

/// Before the third edition, the operator ended a denial by removing its case, and an amendment
/// ended it if the finding was not valid under the new charter.
Outcome<bool> is_still_denying(Records& records, const ChipId& chip, const StoredFinding& stored,
                               const order::FindingFile& file, const DatedCharter& last) {
  DAYMARK_TRY(const auto documents, records.documents(DocumentKind::denial, chip));
  const auto is_its_case = [&](const Document& document) {
    const Result<DenialCase> one = parse_case(document.body);
    return one && one->finding && one->finding->payload == file.payload;
  };
  const Result<order::Charter> charter = order::parse_charter(last.encoded);
  return std::ranges::any_of(documents, is_its_case) && charter &&
         order::prove_finding(file, stored.proof, *charter);
}

Outcome<void> add_logged_denial(Records& records, const CharterChain& charters,
                                const StoredFinding& stored, LoggedDenials& out) {
  const Result<order::FindingFile> file = order::parse_finding_file(stored.file);
  const auto content = file ? order::parse_denial(file->content) : fail(file.error());
  if (!content || !content->denies || !order::is_logged_in_time(content->decided, stored.logged_at))
    return {};
  const auto links = charters.links();
  std::size_t at = position_in(links, charters.in_force(stored.logged_at).hash);
  if (at == links.size()) return {};
  if (!links[at]->rules.inherits()) {
    while (at + 1 < links.size() && !links[at + 1]->rules.inherits())
      ++at;
    if (!content->names_chip) return {};
    DAYMARK_TRY(const bool counts,
                is_still_denying(records, content->chip, stored, *file, links[at]->charter));
    if (!counts) return {};
  }
  const RestrictionRules& rules = links[at]->rules;
  const UnixMillis from = std::max(stored.logged_at, content->decided) + rules.notice;
  const auto kind = content->names_chip ? order::RestrictionKind::chip_denial
                                        : order::RestrictionKind::fleet_denial;
  out[content->names_chip ? std::optional(content->chip) : std::nullopt].push_back(
      {{kind, stored.hash, content->decided, from, from + rules.lapsed_longest, {}, {}},
       links[at]->charter.hash,
       {stored.logged_at, stored.index}});
  return {};
}

}  // namespace

Outcome<void> read_denials(Records& records, const CharterChain& charters, std::uint64_t& count,
                           LoggedDenials& out) {
  while (true) {
    DAYMARK_TRY(const auto findings, records.findings_page({count, findings_at_once}));
    for (const StoredFinding& stored : findings) {
      DAYMARK_CHECK(add_logged_denial(records, charters, stored, out));
      ++count;
    }
    if (findings.size() < findings_at_once) return {};
  }
}

Outcome<void> DenialIndex::refresh(Records& records, const CharterChain& charters, UnixMillis now) {
  if (!links_until(charters, now).back()->rules.inherits()) return {};
  // The records are read without the lock, so that no reader waits for the database.
  const std::uint64_t before = revision();
  std::uint64_t count = before;
  LoggedDenials added;
  DAYMARK_CHECK(read_denials(records, charters, count, added));
  if (count == before) return {};
  const MutexLock lock(mutex_);
  for (const auto& [chip, denials] : added) {
    std::vector<LoggedRestriction>& known = denials_[chip];
    for (const LoggedRestriction& one : denials) {
      if (std::ranges::count(known, one.logged, &LoggedRestriction::logged) == 0)
        known.push_back(one);
    }
  }
  count_ = std::max(count_, count);
  return {};
}

std::vector<LoggedRestriction> DenialIndex::of(const std::optional<ChipId>& chip) const {
  const MutexLock lock(mutex_);
  std::vector<LoggedRestriction> out;
  if (const auto fleet = denials_.find(std::nullopt); fleet != denials_.end()) out = fleet->second;
  if (const auto own = denials_.find(chip); chip && own != denials_.end())
    out.insert(out.end(), own->second.begin(), own->second.end());
  return out;
}

std::vector<ChipId> DenialIndex::named() const {
  const MutexLock lock(mutex_);
  std::vector<ChipId> out;
  for (const auto& [chip, denials] : denials_)
    if (chip) out.push_back(*chip);
  return out;
}

UnixMillis DenialIndex::latest_decided() const {
  const MutexLock lock(mutex_);
  UnixMillis out;
  for (const auto& [chip, denials] : denials_) {
    for (const LoggedRestriction& one : denials)
      out = std::max(out, one.restriction.issued);
  }
  return out;
}

std::uint64_t DenialIndex::revision() const {
  const MutexLock lock(mutex_);
  return count_;
}

}  // namespace daymark::authority
