#include "daymark/gate/cluster/quota_service.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/allocation_files.h"

namespace daymark::cluster {

namespace {

constexpr Millis life_least = minutes(1);
constexpr Millis life_most = days(30);
/// Gives hosts time to renew allocations that expired while the service was down.
constexpr Millis restart_grace = minutes(10);
/// Hosts resend their counts every minute.
constexpr Millis ranks_life = minutes(3);
constexpr Millis hearsay_life = hours(1);
/// Gives a job's other hosts time to join its allocation.
constexpr Millis claim_life = minutes(10);
constexpr std::uint64_t sum_most = 1'000'000'000;

bool is_life(Millis life) {
  return life >= life_least && life <= life_most;
}

bool is_wish(const AllocationRequest& wish) {
  return cluster::is_job_name(wish.job) && wish.chips > 0 && wish.chips <= cluster::chips_max &&
         is_life(wish.life);
}

/// The key includes the credential, so that a host can't report under another host's name.
std::string counter_of(const std::string& host, const QuotaCaller& caller) {
  return caller.credential + "/" + host;
}

}  // namespace

Outcome<QuotaService> QuotaService::open(const std::string& folder, Clock& clock, Random& random) {
  return open(folder, clock, random, {});
}

Outcome<QuotaService> QuotaService::open(const std::string& folder, Clock& clock, Random& random,
                                         const CredentialLimits& limits) {
  DAYMARK_TRY(tlog::LogStore log, open_pod_log(folder, random));
  QuotaService out(folder, std::move(log), clock, random, limits);
  DAYMARK_CHECK(out.replay());
  return out;
}

Outcome<void> QuotaService::replay() {
  std::map<JobId, Entry> open;
  for (std::uint64_t i = 0; i < log_.head().size.value; ++i) {
    DAYMARK_TRY(const std::vector<Byte> bytes, log_.entry({i}));
    DAYMARK_TRY(const Entry entry, about(cluster::parse_entry(bytes), folder_ + "/log"));
    book_.set(entry.job, entry.chips);
    if (entry.chips == 0) {
      open.erase(entry.job);
      if (const auto kept = load_pod(folder_, entry.job)) retire(kept->sole_host, entry.job);
    } else {
      open.insert_or_assign(entry.job, entry);
    }
  }
  for (const auto& [job, entry] : open)
    DAYMARK_CHECK(load(entry));
  return {};
}

Outcome<void> QuotaService::load(const Entry& entry) {
  DAYMARK_TRY(StoredAllocation kept, load_pod(folder_, entry.job));
  Held held;
  held.chips = entry.chips;
  held.sum = entry.sum;
  held.bound = entry.bound;
  held.opened = entry.time;
  held.counted = kept.counted;
  held.sole_host = std::move(kept.sole_host);
  held.opening = std::move(kept.opening);
  const Millis left = std::clamp(kept.until - clock_.now(), restart_grace, life_most);
  held.until = clock_.now() + left;
  held.ends = clock_.tick() + left;
  for (StoredShare& share : kept.shares) {
    const TickMillis ends =
        clock_.tick() + std::clamp(share.until - clock_.now(), restart_grace, life_most);
    held.shares[share.credential] = {
        share.credential,      share.asked, share.is_firm ? share.asked : 0, ends, ends, true,
        std::move(share.chips)};
  }
  if (held.shares.empty()) {
    const std::uint32_t claimed = held.bound.observed ? 0 : held.chips;
    held.shares[any_credential] = {
        any_credential, held.counted ? 0 : held.chips, claimed, held.ends, held.ends, true, {}};
  }
  pods_.insert_or_assign(held.opening.name, std::move(held));
  return {};
}

std::uint32_t QuotaService::Held::asked() const {
  std::uint32_t out = 0;
  for (const auto& [name, share] : shares)
    out = std::max(out, share.asked);
  return out;
}

std::uint32_t QuotaService::firm(const Held& held) const {
  return std::min(held.chips, firm_size(held.shares, clock_.tick()));
}

std::uint64_t QuotaService::firm_others(const JobId& job) const {
  std::uint64_t out = 0;
  for (const auto& [name, held] : pods_)
    if (held.opening.job != job) out += firm(held);
  return out;
}

Outcome<void> QuotaService::cut_down_others(const JobId& job) {
  for (auto next = pods_.begin(); next != pods_.end();) {
    Held& held = next->second;
    const std::uint32_t left = firm(held);
    if (held.opening.job == job || left == held.chips) {
      ++next;
      continue;
    }
    DAYMARK_CHECK(set(held, left, errc::pod_unbacked));
    next = left == 0 ? pods_.erase(next) : std::next(next);
  }
  return {};
}

/// Adds up to `most` GPUs to the share, skipping those that back another allocation.
void QuotaService::add_backers(Held& held, AllocationShare& share,
                               std::span<const crypto::PublicKey> chips, const QuotaCaller& caller,
                               std::uint32_t most) {
  std::set<crypto::PublicKey> taken;
  std::set<crypto::PublicKey> own;
  for (const auto& [job, other] : pods_) {
    for (const auto& [name, one] : other.shares) {
      // A report under another credential can't take a GPU away from its host.
      if (one.credential != caller.credential) continue;
      own.insert(one.chips.begin(), one.chips.end());
      if (&other != &held) taken.insert(one.chips.begin(), one.chips.end());
    }
  }
  for (const crypto::PublicKey& chip : chips) {
    const bool is_full = caller.chips_max != 0 && own.size() >= caller.chips_max;
    if (most == 0 || taken.contains(chip) || (is_full && !own.contains(chip))) continue;
    own.insert(chip);
    share.chips.insert(chip);
    --most;
  }
}

Outcome<QuotaService::Held*> QuotaService::find(const std::string& job) {
  DAYMARK_CHECK(expire());
  const auto found = pods_.find(job);
  return found == pods_.end() ? nullptr : &found->second;
}

QuotaService::Held QuotaService::make(const std::string& job) {
  Held out;
  out.opening.job = {random_.draw<JobId::size>()};
  out.opening.salt = random_.draw<sizeof(Digest)>();
  out.opening.name = job;
  out.opened = clock_.now();
  return out;
}

Outcome<QuotaService::Held*> QuotaService::enter(const std::string& job, const std::string& share,
                                                 const QuotaCaller& caller) {
  auto found = pods_.find(job);
  if (CredentialQuota::applies_to(caller) &&
      (found == pods_.end() || !found->second.shares.contains(share))) {
    std::size_t own = 0;
    for (const auto& [name, held] : pods_) {
      for (const auto& [key, one] : held.shares)
        own += one.credential == caller.credential ? 1U : 0U;
    }
    DAYMARK_CHECK(quota_.check_room(caller, own));
  }
  if (found == pods_.end()) {
    found = pods_.emplace(job, make(job)).first;
    if (CredentialQuota::applies_to(caller)) found->second.sole_host = caller.credential;
  }
  // This prevents one host from making another host's signatures expire.
  if (found->second.sole_host != caller.credential) found->second.sole_host.clear();
  return &found->second;
}

void QuotaService::retire(const std::string& sole_host, const JobId& job) {
  if (sole_host.empty()) return;
  if (const std::optional<JobId> oldest = quota_.retire(sole_host, job))
    remove_pod(folder_, *oldest);
}

void QuotaService::extend(Held& held, Millis life) {
  // Rounded down to whole seconds for display.
  held.until = {(clock_.now() + life).value / 1000 * 1000};
  held.ends = clock_.tick() + life;
}

Outcome<void> QuotaService::save(const Held& held) const {
  StoredAllocation kept{held.until, held.counted, held.opening};
  kept.sole_host = held.sole_host;
  for (const auto& [name, share] : held.shares) {
    if (share.asked == 0) continue;
    const bool is_firm = share.claimed != 0 && share.claim_ends >= share.ends;
    kept.shares.push_back({share.credential, share.asked, is_firm,
                           clock_.now() + (share.ends - clock_.tick()), share.chips});
  }
  return save_pod(folder_, kept);
}

void QuotaService::hear(const ClusterLimit& bound) {
  if (bound.chips == 0 || bound.observed) return;
  if (bound.chips < heard().chips) return;
  said_ = bound.chips;
  said_at_ = clock_.tick();
}

ClusterLimit QuotaService::heard() {
  const bool is_old = clock_.tick() - said_at_ > hearsay_life;
  return {is_old ? 0 : said_, false};
}

Outcome<void> QuotaService::grow(Held& held, std::uint32_t chips, const ClusterLimit& bound) {
  hear(bound);
  const bool is_said = bound.chips != 0 || bound.observed;
  const ClusterLimit limit = is_said ? bound : heard();
  std::uint64_t sum = book_.sum_with(held.opening.job, chips);
  if (!limit.observed && !cluster::check_sum(sum, limit)) {
    sum = firm_others(held.opening.job) + chips;
    if (cluster::check_sum(sum, limit)) DAYMARK_CHECK(cut_down_others(held.opening.job));
  }
  const Result<void> allowed = cluster::check_sum(sum, limit);
  if ((!allowed && !limit.observed) || sum > sum_most) {
    return refuse(errc::pod_sum, held.opening.name,
                  fmt::format("{} + {} > {}", sum - chips, chips, limit.chips));
  }
  // The GPUs signed for the old total, so a signed allocation is closed and reopened with a new ID.
  if (!held.opening.signatures.empty()) {
    DAYMARK_CHECK(set(held, 0, {}));
    held.opening = make(held.opening.name).opening;
    for (auto& [name, share] : held.shares)
      share.signatures = 0;
  }
  held.bound = limit;
  DAYMARK_CHECK(save(held));
  return set(held, chips, allowed ? Errc{} : errc::pod_sum);
}

Outcome<void> QuotaService::set(Held& held, std::uint32_t chips, Errc reason) {
  const JobId& job = held.opening.job;
  Entry entry;
  entry.job = job;
  entry.name = cluster::hide_name(held.opening.salt, held.opening.name);
  entry.chips = chips;
  entry.sum = static_cast<std::uint32_t>(book_.sum_with(job, chips));
  entry.bound = held.bound;
  entry.time = clock_.now();
  entry.reason = reason;
  DAYMARK_CHECK(log_.append(cluster::write_entry(entry)));
  book_.set(job, chips);
  held.chips = chips;
  held.sum = entry.sum;
  if (chips == 0) retire(held.sole_host, job);
  return {};
}

Outcome<Allocation> QuotaService::open_pod(const AllocationRequest& wish,
                                           const QuotaCaller& caller) {
  if (!is_wish(wish)) return refuse(errc::pod_wish, wish.job);
  DAYMARK_TRY(const Held* const known, find(wish.job));
  // An allocation that rank counts opened is taken over by the first request for the whole job.
  const bool is_new = known == nullptr || known->counted;
  DAYMARK_CHECK(quota_.charge(caller, CredentialQuota::Change::open));
  DAYMARK_TRY(Held* const held, enter(wish.job, caller.credential, caller));
  const Held before = *held;
  if (const Outcome<void> joined = join(*held, wish, caller); !joined) {
    if (held->opening.job == before.opening.job) *held = before;
    if (held->chips == 0) pods_.erase(wish.job);
    return std::unexpected(joined.error());
  }
  return Allocation{held->opening.job, held->chips, held->sum, held->until, is_new};
}

/// Every host of a job must allow the same total. Hosts that share a credential must agree on the
/// size, but a third party that took the job's name with a different size can't lock them out.
Outcome<void> QuotaService::join(Held& held, const AllocationRequest& wish,
                                 const QuotaCaller& caller) {
  const auto [place, is_new] = held.shares.try_emplace(caller.credential);
  AllocationShare& share = place->second;
  if (!is_new && share.asked != wish.chips) {
    return refuse(errc::pod_other_size, wish.job, std::to_string(share.asked));
  }
  const TickMillis now = clock_.tick();
  if (is_new) share = {caller.credential, wish.chips, 0, now, now + wish.life, false, {}};
  if (share.claimed == 0 && !wish.bound.observed) {
    share.claimed = wish.chips;
    share.claim_ends = caller.is_trusted ? share.ends : now + claim_life;
  }
  if (held.counted || held.ends < share.ends) extend(held, share.ends - now);
  hear(wish.bound);
  const bool fits = wish.bound.observed || cluster::check_sum(held.sum, wish.bound);
  if (!std::exchange(held.counted, false) && held.chips >= wish.chips && fits) {
    return is_new ? save(held) : Outcome<void>{};
  }
  const std::uint32_t chips = std::max(wish.chips, firm(held));
  if (!fits && held.sum <= firm_others(held.opening.job) + chips) {
    return refuse(errc::pod_sum, wish.job, fmt::format("{} > {}", held.sum, wish.bound.chips));
  }
  return grow(held, chips, wish.bound);
}

Outcome<std::vector<AllocationShare*>> QuotaService::shares_of(Held& held,
                                                               const QuotaCaller& caller) {
  std::vector<AllocationShare*> out;
  for (auto& [name, share] : held.shares) {
    const bool is_own = share.credential == caller.credential || share.credential == any_credential;
    if (caller.is_trusted || is_own) out.push_back(&share);
  }
  if (out.empty() && !caller.is_trusted) return refuse(errc::pod_foreign, held.opening.name);
  return out;
}

Outcome<void> QuotaService::settle(Held& held) {
  TickMillis ends = clock_.tick();
  for (const auto& [name, share] : held.shares)
    ends = std::max(ends, share.ends);
  extend(held, ends - clock_.tick());
  const std::uint32_t needed = std::max(held.asked(), held.ranks.total());
  held.counted = held.asked() == 0;
  DAYMARK_CHECK(save(held));
  return needed != 0 && needed < held.chips ? set(held, needed, {}) : Outcome<void>{};
}

Outcome<Allocation> QuotaService::renew(const std::string& job, Millis life,
                                        const QuotaCaller& caller) {
  if (!is_life(life)) return refuse(errc::pod_wish, job);
  DAYMARK_TRY(Held* const held, find(job));
  if (held == nullptr) return refuse(errc::pod_unknown, job);
  DAYMARK_TRY(const std::vector<AllocationShare*> shares, shares_of(*held, caller));
  for (AllocationShare* const share : shares) {
    share->ends = clock_.tick() + life;
    if (caller.is_trusted || share->credential == any_credential) {
      share->claim_ends = share->ends;
    }
  }
  DAYMARK_CHECK(settle(*held));
  return Allocation{held->opening.job, held->chips, held->sum, held->until, false};
}

Outcome<void> QuotaService::close(const std::string& job, Errc why, const QuotaCaller& caller) {
  DAYMARK_TRY(Held* const held, find(job));
  if (held == nullptr) return refuse(errc::pod_unknown, job);
  DAYMARK_TRY(const std::vector<AllocationShare*> own, shares_of(*held, caller));
  if (own.size() < held->shares.size()) {
    std::erase_if(held->shares,
                  [&](auto& one) { return std::ranges::find(own, &one.second) != own.end(); });
    return settle(*held);
  }
  DAYMARK_CHECK(set(*held, 0, why));
  pods_.erase(job);
  return {};
}

bool QuotaService::is_taken(const Held& held, const crypto::PublicKey& chip) const {
  return std::ranges::any_of(pods_, [&](const auto& other) {
    const auto& signers = other.second.opening.signatures;
    return &other.second != &held &&
           std::ranges::find(signers, chip, &ChipSignature::chip) != signers.end();
  });
}

Outcome<std::uint32_t> QuotaService::sign(const JobId& job, std::vector<ChipSignature> signatures,
                                          const QuotaCaller& caller) {
  const auto found =
      std::ranges::find_if(pods_, [&](const auto& one) { return one.second.opening.job == job; });
  if (found == pods_.end()) return refuse(errc::pod_unknown, "pod");
  Held& held = found->second;
  DAYMARK_TRY(const std::vector<AllocationShare*> shares, shares_of(held, caller));
  std::uint32_t own = 0;
  std::vector<crypto::PublicKey> licensed;
  std::vector<ChipSignature> all = held.opening.signatures;
  for (ChipSignature& signature : signatures) {
    DAYMARK_TRY(const governor::Permit permit,
                about(cluster::check_signature(signature, job, held.sum), found->first));
    if (is_taken(held, signature.chip)) continue;
    if (!governor::is_free(permit.standing)) licensed.push_back(signature.chip);
    ++own;
    const bool is_there = std::ranges::find(all, signature.chip, &ChipSignature::chip) != all.end();
    if (!is_there) all.push_back(std::move(signature));
  }
  const auto added = static_cast<std::uint32_t>(all.size() - held.opening.signatures.size());
  if (CredentialQuota::applies_to(caller)) {
    if (shares.front()->signatures + added > caller.chips_max)
      return refuse(errc::pod_full, found->first);
  }
  // A host that fills the allocation with its own signatures can't lock out another host.
  const bool is_alone = shares.size() == held.shares.size() && held.shares.size() == 1;
  if (all.size() > held.chips && is_alone) return refuse(errc::pod_full, found->first);
  all.resize(std::min<std::size_t>(all.size(), held.chips));
  if (const auto share = held.shares.find(caller.credential); share != held.shares.end()) {
    add_backers(held, share->second, licensed, caller, held.chips);
  }
  std::swap(held.opening.signatures, all);
  const Outcome<void> saved = save(held);
  if (saved && CredentialQuota::applies_to(caller)) shares.front()->signatures += added;
  if (saved) return own;
  std::swap(held.opening.signatures, all);
  return std::unexpected(saved.error());
}

Outcome<void> QuotaService::count(const RankCount& count, const QuotaCaller& caller) {
  if (!cluster::is_job_name(count.job) || count.host.empty())
    return refuse(errc::pod_wish, count.job);
  DAYMARK_TRY(Held * held, find(count.job));
  const bool is_new = held == nullptr;
  const std::string host = counter_of(count.host, caller);
  if (count.ranks != HostRanks{}) {
    DAYMARK_TRY(held, enter(count.job, host, caller));
  }
  if (held == nullptr) return {};
  if (is_new) held->counted = true;
  const HostRanks before = held->ranks.of(host);
  held->ranks.set(host, count.ranks, clock_.tick());
  Outcome<void> out = charge_count(*held, count, caller);
  if (out && !follow(*held, count.bound)) out = follow_own(*held, count, caller);
  if (!out) held->ranks.set(host, before, clock_.tick());
  if (out && count.ranks == HostRanks{}) {
    held->shares.erase(host);
  } else if (out) {
    AllocationShare& share = held->shares[host];
    share.credential = caller.credential;
    share.ends = share.claim_ends = clock_.tick() + ranks_life;
    // A host from an earlier release does not name its GPUs, so we accept its count as reported.
    const std::uint32_t said =
        caller.is_trusted ? std::max(count.ranks.here, count.ranks.largest) : count.ranks.here;
    share.claimed = share.names_chips || count.bound.observed || caller.chips_max != 0 ? 0 : said;
  }
  if (held->chips == 0) pods_.erase(count.job);
  return out;
}

/// A count that changes nothing is not charged, because running jobs resend it every minute. Nor is
/// a host's final count, because it releases capacity.
Outcome<void> QuotaService::charge_count(const Held& held, const RankCount& count,
                                         const QuotaCaller& caller) {
  const std::uint32_t ranks = held.ranks.total();
  const bool shrinks = held.counted && ranks < held.chips && count.ranks != HostRanks{};
  if (ranks <= held.chips && !shrinks) return {};
  return quota_.charge(caller, CredentialQuota::Change::count);
}

/// A job that requested its allocation must stay within it. Any other allocation follows the ranks.
Outcome<void> QuotaService::follow(Held& held, const ClusterLimit& bound) {
  const std::uint32_t ranks = held.ranks.total();
  if (!held.counted) {
    if (bound.observed || ranks <= held.chips) return {};
    if (ranks <= held.asked()) return grow(held, ranks, bound);
    return refuse(errc::pod_ranks, held.opening.name, fmt::format("{} > {}", ranks, held.asked()));
  }
  extend(held, ranks_life);
  if (ranks > held.chips) return grow(held, ranks, bound);
  return ranks < held.chips ? set(held, ranks, {}) : Outcome<void>();
}

/// Another credential may have overstated the job's ranks. This retries with that credential's
/// hosts limited to the GPUs that they have named.
Outcome<void> QuotaService::follow_own(Held& held, const RankCount& count,
                                       const QuotaCaller& caller) {
  for (const auto& [host, share] : held.shares) {
    if (share.credential == caller.credential || share.asked != 0) continue;
    const auto backed = std::max(share.claimed, static_cast<std::uint32_t>(share.chips.size()));
    const HostRanks said = held.ranks.of(host);
    held.ranks.set(host, {std::min(said.here, backed), 0}, share.ends + -ranks_life);
  }
  return follow(held, count.bound);
}

Outcome<void> QuotaService::back(const BackingReport& backing, const QuotaCaller& caller) {
  DAYMARK_TRY(Held* const held, find(backing.job));
  if (held == nullptr) return refuse(errc::pod_unknown, backing.job);
  const bool counts = !backing.host.empty();
  const auto found =
      held->shares.find(counts ? counter_of(backing.host, caller) : caller.credential);
  if (found == held->shares.end()) return refuse(errc::pod_foreign, backing.job);
  AllocationShare& share = found->second;
  const std::set<crypto::PublicKey> before = share.chips;
  // Put the GPUs that already back the share first, so that they are kept.
  std::vector<crypto::PublicKey> chips = backing.chips;
  std::ranges::stable_partition(chips, [&](const auto& chip) { return before.contains(chip); });
  for (const crypto::PublicKey& chip : chips)
    share.chips.erase(chip);
  add_backers(*held, share, chips, caller, backing.here);
  share.names_chips = true;
  if (counts) share.claimed = 0;
  return counts || share.chips == before ? Outcome<void>{} : save(*held);
}

ClusterUsage QuotaService::sum(const std::string& job) {
  // If the closing entry can't be written, the allocation still counts.
  (void)expire();
  const auto found = pods_.find(job);
  const JobId own = found == pods_.end() ? JobId{} : found->second.opening.job;
  return {static_cast<std::uint32_t>(firm_others(own)), heard()};
}

Outcome<void> QuotaService::check_writable() const {
  return check_pods_writable(folder_);
}

std::vector<AllocationSummary> QuotaService::list() {
  (void)expire();
  std::vector<AllocationSummary> out;
  out.reserve(pods_.size());
  for (const auto& [name, held] : pods_) {
    const auto signers = static_cast<std::uint32_t>(held.opening.signatures.size());
    out.push_back(
        {name, held.opening.job, held.chips, signers, held.opened, held.until, held.counted});
  }
  return out;
}

Outcome<void> QuotaService::expire() {
  const TickMillis now = clock_.tick();
  for (auto next = pods_.begin(); next != pods_.end();) {
    Held& held = next->second;
    held.ranks.forget(now + -ranks_life);
    std::erase_if(held.shares, [&](const auto& one) { return one.second.ends <= now; });
    if (held.ends > now) {
      ++next;
      continue;
    }
    DAYMARK_CHECK(set(held, 0, errc::pod_unrenewed));
    next = pods_.erase(next);
  }
  return {};
}

Outcome<void> QuotaService::attend() {
  DAYMARK_CHECK(expire());
  if (log_.signed_size() == log_.head().size) return {};
  DAYMARK_CHECK(log_.sign_checkpoint());
  return {};
}

}  // namespace daymark::cluster
