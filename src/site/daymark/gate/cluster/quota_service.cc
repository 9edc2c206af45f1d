#include "daymark/gate/cluster/quota_service.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/allocation_files.h"

namespace daymark::cluster {

namespace {

constexpr Millis duration_min = minutes(1);
constexpr Millis duration_max = days(30);
/// Gives hosts time to renew allocations that expired while the service was down.
constexpr Millis restart_grace = minutes(10);
/// Hosts resend their counts every minute.
constexpr Millis ranks_life = minutes(3);
constexpr Millis reported_limit_life = hours(1);
/// Gives a job's other hosts time to join its allocation.
constexpr Millis claim_life = minutes(10);
constexpr std::uint64_t sum_max = 1'000'000'000;

bool is_valid_duration(Millis life) {
  return life >= duration_min && life <= duration_max;
}

bool is_valid_request(const AllocationRequest& request) {
  return cluster::is_job_name(request.job) && request.chips > 0 &&
         request.chips <= cluster::chips_max && is_valid_duration(request.life);
}

/// The key includes the credential, so that a host can't report under another host's name.
std::string counting_share_key(const std::string& host, const QuotaCaller& caller) {
  return caller.credential + "/" + host;
}

}  // namespace

Outcome<QuotaService> QuotaService::open(const std::string& directory, Clock& clock,
                                         Random& random) {
  return open(directory, clock, random, {});
}

Outcome<QuotaService> QuotaService::open(const std::string& directory, Clock& clock, Random& random,
                                         const CredentialLimits& limits) {
  DAYMARK_TRY(tlog::LogStore log, open_pod_log(directory, random));
  QuotaService out(directory, std::move(log), clock, random, limits);
  DAYMARK_CHECK(out.replay());
  return out;
}

Outcome<void> QuotaService::replay() {
  std::map<JobId, Entry> open;
  for (std::uint64_t i = 0; i < log_.head().size.value; ++i) {
    DAYMARK_TRY(const std::vector<Byte> bytes, log_.entry({i}));
    DAYMARK_TRY(const Entry entry, about(cluster::parse_entry(bytes), directory_ + "/log"));
    table_.set(entry.job, entry.chips);
    if (entry.chips == 0) {
      open.erase(entry.job);
      if (const auto stored = load_allocation(directory_, entry.job))
        retire(stored->sole_host, entry.job);
    } else {
      open.insert_or_assign(entry.job, entry);
    }
  }
  for (const auto& [job, entry] : open)
    DAYMARK_CHECK(load(entry));
  return {};
}

Outcome<void> QuotaService::load(const Entry& entry) {
  DAYMARK_TRY(StoredAllocation stored, load_allocation(directory_, entry.job));
  OpenAllocation allocation;
  allocation.chips = entry.chips;
  allocation.sum = entry.sum;
  allocation.bound = entry.bound;
  allocation.opened = entry.time;
  allocation.counted = stored.counted;
  allocation.sole_host = std::move(stored.sole_host);
  allocation.opening = std::move(stored.opening);
  const Millis left = std::clamp(stored.until - clock_.now(), restart_grace, duration_max);
  allocation.until = clock_.now() + left;
  allocation.ends = clock_.tick() + left;
  for (StoredShare& share : stored.shares) {
    const TickMillis ends =
        clock_.tick() + std::clamp(share.until - clock_.now(), restart_grace, duration_max);
    allocation.shares[share.credential] = {
        share.credential,      share.asked, share.is_firm ? share.asked : 0, ends, ends, true,
        std::move(share.chips)};
  }
  if (allocation.shares.empty()) {
    const std::uint32_t claimed = allocation.bound.observed ? 0 : allocation.chips;
    allocation.shares[any_credential] = {any_credential,
                                         allocation.counted ? 0 : allocation.chips,
                                         claimed,
                                         allocation.ends,
                                         allocation.ends,
                                         true,
                                         {}};
  }
  allocations_.insert_or_assign(allocation.opening.name, std::move(allocation));
  return {};
}

std::uint32_t QuotaService::OpenAllocation::asked() const {
  std::uint32_t out = 0;
  for (const auto& [name, share] : shares)
    out = std::max(out, share.asked);
  return out;
}

std::uint32_t QuotaService::firm_gpus(const OpenAllocation& allocation) const {
  return std::min(allocation.chips, firm_size(allocation.shares, clock_.tick()));
}

std::uint64_t QuotaService::firm_gpus_of_others(const JobId& job) const {
  std::uint64_t out = 0;
  for (const auto& [name, allocation] : allocations_)
    if (allocation.opening.job != job) out += firm_gpus(allocation);
  return out;
}

Outcome<void> QuotaService::shrink_others(const JobId& job) {
  for (auto next = allocations_.begin(); next != allocations_.end();) {
    OpenAllocation& allocation = next->second;
    const std::uint32_t left = firm_gpus(allocation);
    if (allocation.opening.job == job || left == allocation.chips) {
      ++next;
      continue;
    }
    DAYMARK_CHECK(resize(allocation, left, errc::pod_unbacked));
    next = left == 0 ? allocations_.erase(next) : std::next(next);
  }
  return {};
}

/// Adds up to `most` GPUs to the share, skipping those that back another allocation.
void QuotaService::add_backers(OpenAllocation& allocation, AllocationShare& share,
                               std::span<const crypto::PublicKey> chips, const QuotaCaller& caller,
                               std::uint32_t most) {
  std::set<crypto::PublicKey> taken;
  std::set<crypto::PublicKey> own;
  for (const auto& [job, other] : allocations_) {
    for (const auto& [name, one] : other.shares) {
      // A report under another credential can't take a GPU away from its host.
      if (one.credential != caller.credential) continue;
      own.insert(one.chips.begin(), one.chips.end());
      if (&other != &allocation) taken.insert(one.chips.begin(), one.chips.end());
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

Outcome<QuotaService::OpenAllocation*> QuotaService::find(const std::string& job) {
  DAYMARK_CHECK(expire());
  const auto found = allocations_.find(job);
  return found == allocations_.end() ? nullptr : &found->second;
}

QuotaService::OpenAllocation QuotaService::new_allocation(const std::string& job) {
  OpenAllocation out;
  out.opening.job = {random_.draw<JobId::size>()};
  out.opening.salt = random_.draw<sizeof(Digest)>();
  out.opening.name = job;
  out.opened = clock_.now();
  return out;
}

Outcome<QuotaService::OpenAllocation*> QuotaService::find_or_create(const std::string& job,
                                                                    const std::string& share,
                                                                    const QuotaCaller& caller) {
  auto found = allocations_.find(job);
  if (CredentialQuota::applies_to(caller) &&
      (found == allocations_.end() || !found->second.shares.contains(share))) {
    std::size_t own = 0;
    for (const auto& [name, allocation] : allocations_) {
      for (const auto& [key, one] : allocation.shares)
        own += one.credential == caller.credential ? 1U : 0U;
    }
    DAYMARK_CHECK(quota_.check_room(caller, own));
  }
  if (found == allocations_.end()) {
    found = allocations_.emplace(job, new_allocation(job)).first;
    if (CredentialQuota::applies_to(caller)) found->second.sole_host = caller.credential;
  }
  // This prevents one host from making another host's signatures expire.
  if (found->second.sole_host != caller.credential) found->second.sole_host.clear();
  return &found->second;
}

void QuotaService::retire(const std::string& sole_host, const JobId& job) {
  if (sole_host.empty()) return;
  if (const std::optional<JobId> oldest = quota_.retire(sole_host, job))
    remove_allocation(directory_, *oldest);
}

void QuotaService::extend(OpenAllocation& allocation, Millis life) {
  // Rounded down to whole seconds for display.
  allocation.until = {(clock_.now() + life).value / 1000 * 1000};
  allocation.ends = clock_.tick() + life;
}

Outcome<void> QuotaService::save(const OpenAllocation& allocation) const {
  StoredAllocation stored{allocation.until, allocation.counted, allocation.opening};
  stored.sole_host = allocation.sole_host;
  for (const auto& [name, share] : allocation.shares) {
    if (share.asked == 0) continue;
    const bool is_firm = share.claimed != 0 && share.claim_ends >= share.ends;
    stored.shares.push_back({share.credential, share.asked, is_firm,
                             clock_.now() + (share.ends - clock_.tick()), share.chips});
  }
  return save_allocation(directory_, stored);
}

void QuotaService::note_limit(const ClusterLimit& bound) {
  if (bound.chips == 0 || bound.observed) return;
  if (bound.chips < reported_limit().chips) return;
  reported_limit_ = bound.chips;
  limit_reported_at_ = clock_.tick();
}

ClusterLimit QuotaService::reported_limit() {
  const bool is_old = clock_.tick() - limit_reported_at_ > reported_limit_life;
  return {is_old ? 0 : reported_limit_, false};
}

Outcome<void> QuotaService::grow(OpenAllocation& allocation, std::uint32_t chips,
                                 const ClusterLimit& bound) {
  note_limit(bound);
  const bool has_limit = bound.chips != 0 || bound.observed;
  const ClusterLimit limit = has_limit ? bound : reported_limit();
  std::uint64_t sum = table_.sum_with(allocation.opening.job, chips);
  if (!limit.observed && !cluster::check_sum(sum, limit)) {
    sum = firm_gpus_of_others(allocation.opening.job) + chips;
    if (cluster::check_sum(sum, limit)) DAYMARK_CHECK(shrink_others(allocation.opening.job));
  }
  const Result<void> allowed = cluster::check_sum(sum, limit);
  if ((!allowed && !limit.observed) || sum > sum_max) {
    return refuse(errc::pod_sum, allocation.opening.name,
                  fmt::format("{} + {} > {}", sum - chips, chips, limit.chips));
  }
  // The GPUs signed for the old total, so a signed allocation is closed and reopened with a new ID.
  if (!allocation.opening.signatures.empty()) {
    DAYMARK_CHECK(resize(allocation, 0, {}));
    allocation.opening = new_allocation(allocation.opening.name).opening;
    for (auto& [name, share] : allocation.shares)
      share.signatures = 0;
  }
  allocation.bound = limit;
  DAYMARK_CHECK(save(allocation));
  return resize(allocation, chips, allowed ? Errc{} : errc::pod_sum);
}

Outcome<void> QuotaService::resize(OpenAllocation& allocation, std::uint32_t chips, Errc reason) {
  const JobId& job = allocation.opening.job;
  Entry entry;
  entry.job = job;
  entry.name = cluster::hide_name(allocation.opening.salt, allocation.opening.name);
  entry.chips = chips;
  entry.sum = static_cast<std::uint32_t>(table_.sum_with(job, chips));
  entry.bound = allocation.bound;
  entry.time = clock_.now();
  entry.reason = reason;
  DAYMARK_CHECK(log_.append(cluster::write_entry(entry)));
  table_.set(job, chips);
  allocation.chips = chips;
  allocation.sum = entry.sum;
  if (chips == 0) retire(allocation.sole_host, job);
  return {};
}

Outcome<Allocation> QuotaService::allocate(const AllocationRequest& request,
                                           const QuotaCaller& caller) {
  if (!is_valid_request(request)) return refuse(errc::pod_wish, request.job);
  DAYMARK_TRY(const OpenAllocation* const known, find(request.job));
  // An allocation that rank counts opened is taken over by the first request for the whole job.
  const bool is_new = known == nullptr || known->counted;
  DAYMARK_CHECK(quota_.charge(caller, CredentialQuota::Change::open));
  DAYMARK_TRY(OpenAllocation* const allocation,
              find_or_create(request.job, caller.credential, caller));
  const OpenAllocation before = *allocation;
  if (const Outcome<void> joined = join(*allocation, request, caller); !joined) {
    if (allocation->opening.job == before.opening.job) *allocation = before;
    if (allocation->chips == 0) allocations_.erase(request.job);
    return std::unexpected(joined.error());
  }
  return Allocation{allocation->opening.job, allocation->chips, allocation->sum, allocation->until,
                    is_new};
}

/// Every host of a job must allow the same total. Hosts that share a credential must agree on the
/// size, but a third party that took the job's name with a different size can't lock them out.
Outcome<void> QuotaService::join(OpenAllocation& allocation, const AllocationRequest& request,
                                 const QuotaCaller& caller) {
  const auto [position, is_new] = allocation.shares.try_emplace(caller.credential);
  AllocationShare& share = position->second;
  if (!is_new && share.asked != request.chips) {
    return refuse(errc::pod_other_size, request.job, std::to_string(share.asked));
  }
  const TickMillis now = clock_.tick();
  if (is_new) share = {caller.credential, request.chips, 0, now, now + request.life, false, {}};
  if (share.claimed == 0 && !request.bound.observed) {
    share.claimed = request.chips;
    share.claim_ends = caller.is_trusted ? share.ends : now + claim_life;
  }
  if (allocation.counted || allocation.ends < share.ends) extend(allocation, share.ends - now);
  note_limit(request.bound);
  const bool fits = request.bound.observed || cluster::check_sum(allocation.sum, request.bound);
  if (!std::exchange(allocation.counted, false) && allocation.chips >= request.chips && fits) {
    return is_new ? save(allocation) : Outcome<void>{};
  }
  const std::uint32_t chips = std::max(request.chips, firm_gpus(allocation));
  if (!fits && allocation.sum <= firm_gpus_of_others(allocation.opening.job) + chips) {
    return refuse(errc::pod_sum, request.job,
                  fmt::format("{} > {}", allocation.sum, request.bound.chips));
  }
  return grow(allocation, chips, request.bound);
}

Outcome<std::vector<AllocationShare*>> QuotaService::shares_of(OpenAllocation& allocation,
                                                               const QuotaCaller& caller) {
  std::vector<AllocationShare*> out;
  for (auto& [name, share] : allocation.shares) {
    const bool is_own = share.credential == caller.credential || share.credential == any_credential;
    if (caller.is_trusted || is_own) out.push_back(&share);
  }
  if (out.empty() && !caller.is_trusted) return refuse(errc::pod_foreign, allocation.opening.name);
  return out;
}

Outcome<void> QuotaService::update_from_shares(OpenAllocation& allocation) {
  TickMillis ends = clock_.tick();
  for (const auto& [name, share] : allocation.shares)
    ends = std::max(ends, share.ends);
  extend(allocation, ends - clock_.tick());
  const std::uint32_t needed = std::max(allocation.asked(), allocation.ranks.total());
  allocation.counted = allocation.asked() == 0;
  DAYMARK_CHECK(save(allocation));
  return needed != 0 && needed < allocation.chips ? resize(allocation, needed, {})
                                                  : Outcome<void>{};
}

Outcome<Allocation> QuotaService::renew(const std::string& job, Millis life,
                                        const QuotaCaller& caller) {
  if (!is_valid_duration(life)) return refuse(errc::pod_wish, job);
  DAYMARK_TRY(OpenAllocation* const allocation, find(job));
  if (allocation == nullptr) return refuse(errc::pod_unknown, job);
  DAYMARK_TRY(const std::vector<AllocationShare*> shares, shares_of(*allocation, caller));
  for (AllocationShare* const share : shares) {
    share->ends = clock_.tick() + life;
    if (caller.is_trusted || share->credential == any_credential) {
      share->claim_ends = share->ends;
    }
  }
  DAYMARK_CHECK(update_from_shares(*allocation));
  return Allocation{allocation->opening.job, allocation->chips, allocation->sum, allocation->until,
                    false};
}

Outcome<void> QuotaService::close(const std::string& job, Errc why, const QuotaCaller& caller) {
  DAYMARK_TRY(OpenAllocation* const allocation, find(job));
  if (allocation == nullptr) return refuse(errc::pod_unknown, job);
  DAYMARK_TRY(const std::vector<AllocationShare*> own, shares_of(*allocation, caller));
  if (own.size() < allocation->shares.size()) {
    std::erase_if(allocation->shares,
                  [&](auto& one) { return std::ranges::find(own, &one.second) != own.end(); });
    return update_from_shares(*allocation);
  }
  DAYMARK_CHECK(resize(*allocation, 0, why));
  allocations_.erase(job);
  return {};
}

bool QuotaService::is_taken(const OpenAllocation& allocation, const crypto::PublicKey& chip) const {
  return std::ranges::any_of(allocations_, [&](const auto& other) {
    const auto& signers = other.second.opening.signatures;
    return &other.second != &allocation &&
           std::ranges::find(signers, chip, &ChipSignature::chip) != signers.end();
  });
}

Outcome<std::uint32_t> QuotaService::sign(const JobId& job, std::vector<ChipSignature> signatures,
                                          const QuotaCaller& caller) {
  const auto found = std::ranges::find_if(
      allocations_, [&](const auto& one) { return one.second.opening.job == job; });
  if (found == allocations_.end()) return refuse(errc::pod_unknown, "pod");
  OpenAllocation& allocation = found->second;
  DAYMARK_TRY(const std::vector<AllocationShare*> shares, shares_of(allocation, caller));
  std::uint32_t own = 0;
  std::vector<crypto::PublicKey> licensed;
  std::vector<ChipSignature> all = allocation.opening.signatures;
  for (ChipSignature& signature : signatures) {
    DAYMARK_TRY(const governor::Permit permit,
                about(cluster::check_signature(signature, job, allocation.sum), found->first));
    if (is_taken(allocation, signature.chip)) continue;
    if (!governor::is_free(permit.standing)) licensed.push_back(signature.chip);
    ++own;
    const bool is_there = std::ranges::find(all, signature.chip, &ChipSignature::chip) != all.end();
    if (!is_there) all.push_back(std::move(signature));
  }
  const auto added = static_cast<std::uint32_t>(all.size() - allocation.opening.signatures.size());
  if (CredentialQuota::applies_to(caller)) {
    if (shares.front()->signatures + added > caller.chips_max)
      return refuse(errc::pod_full, found->first);
  }
  // A host that fills the allocation with its own signatures can't lock out another host.
  const bool is_alone = shares.size() == allocation.shares.size() && allocation.shares.size() == 1;
  if (all.size() > allocation.chips && is_alone) return refuse(errc::pod_full, found->first);
  all.resize(std::min<std::size_t>(all.size(), allocation.chips));
  if (const auto share = allocation.shares.find(caller.credential);
      share != allocation.shares.end()) {
    add_backers(allocation, share->second, licensed, caller, allocation.chips);
  }
  std::swap(allocation.opening.signatures, all);
  const Outcome<void> saved = save(allocation);
  if (saved && CredentialQuota::applies_to(caller)) shares.front()->signatures += added;
  if (saved) return own;
  std::swap(allocation.opening.signatures, all);
  return std::unexpected(saved.error());
}

Outcome<void> QuotaService::count(const RankCount& count, const QuotaCaller& caller) {
  if (!cluster::is_job_name(count.job) || count.host.empty())
    return refuse(errc::pod_wish, count.job);
  DAYMARK_TRY(OpenAllocation * allocation, find(count.job));
  const bool is_new = allocation == nullptr;
  const std::string host = counting_share_key(count.host, caller);
  if (count.ranks != HostRanks{}) {
    DAYMARK_TRY(allocation, find_or_create(count.job, host, caller));
  }
  if (allocation == nullptr) return {};
  if (is_new) allocation->counted = true;
  const HostRanks before = allocation->ranks.of(host);
  allocation->ranks.set(host, count.ranks, clock_.tick());
  Outcome<void> out = charge_count(*allocation, count, caller);
  if (out && !fit_to_ranks(*allocation, count.bound))
    out = fit_to_backed_ranks(*allocation, count, caller);
  if (!out) allocation->ranks.set(host, before, clock_.tick());
  if (out && count.ranks == HostRanks{}) {
    allocation->shares.erase(host);
  } else if (out) {
    AllocationShare& share = allocation->shares[host];
    share.credential = caller.credential;
    share.ends = share.claim_ends = clock_.tick() + ranks_life;
    // A host from an earlier release does not name its GPUs, so we accept its count as reported.
    const std::uint32_t reported =
        caller.is_trusted ? std::max(count.ranks.here, count.ranks.largest) : count.ranks.here;
    share.claimed =
        share.names_chips || count.bound.observed || caller.chips_max != 0 ? 0 : reported;
  }
  if (allocation->chips == 0) allocations_.erase(count.job);
  return out;
}

/// A count that changes nothing is not charged, because running jobs resend it every minute. Nor is
/// a host's final count, because it releases capacity.
Outcome<void> QuotaService::charge_count(const OpenAllocation& allocation, const RankCount& count,
                                         const QuotaCaller& caller) {
  const std::uint32_t ranks = allocation.ranks.total();
  const bool shrinks = allocation.counted && ranks < allocation.chips && count.ranks != HostRanks{};
  if (ranks <= allocation.chips && !shrinks) return {};
  return quota_.charge(caller, CredentialQuota::Change::count);
}

/// A job that requested its allocation must stay within it. Any other allocation follows the ranks.
Outcome<void> QuotaService::fit_to_ranks(OpenAllocation& allocation, const ClusterLimit& bound) {
  const std::uint32_t ranks = allocation.ranks.total();
  if (!allocation.counted) {
    if (bound.observed || ranks <= allocation.chips) return {};
    if (ranks <= allocation.asked()) return grow(allocation, ranks, bound);
    return refuse(errc::pod_ranks, allocation.opening.name,
                  fmt::format("{} > {}", ranks, allocation.asked()));
  }
  extend(allocation, ranks_life);
  if (ranks > allocation.chips) return grow(allocation, ranks, bound);
  return ranks < allocation.chips ? resize(allocation, ranks, {}) : Outcome<void>();
}

/// Another credential may have overstated the job's ranks. This retries with that credential's
/// hosts limited to the GPUs that they have named.
Outcome<void> QuotaService::fit_to_backed_ranks(OpenAllocation& allocation, const RankCount& count,
                                                const QuotaCaller& caller) {
  for (const auto& [host, share] : allocation.shares) {
    if (share.credential == caller.credential || share.asked != 0) continue;
    const auto backed = std::max(share.claimed, static_cast<std::uint32_t>(share.chips.size()));
    const HostRanks reported = allocation.ranks.of(host);
    allocation.ranks.set(host, {std::min(reported.here, backed), 0}, share.ends + -ranks_life);
  }
  return fit_to_ranks(allocation, count.bound);
}

Outcome<void> QuotaService::back(const BackingReport& backing, const QuotaCaller& caller) {
  DAYMARK_TRY(OpenAllocation* const allocation, find(backing.job));
  if (allocation == nullptr) return refuse(errc::pod_unknown, backing.job);
  const bool counts = !backing.host.empty();
  const auto found = allocation->shares.find(counts ? counting_share_key(backing.host, caller)
                                                    : caller.credential);
  if (found == allocation->shares.end()) return refuse(errc::pod_foreign, backing.job);
  AllocationShare& share = found->second;
  const std::set<crypto::PublicKey> before = share.chips;
  // Put the GPUs that already back the share first, so that they are kept.
  std::vector<crypto::PublicKey> chips = backing.chips;
  std::ranges::stable_partition(chips, [&](const auto& chip) { return before.contains(chip); });
  for (const crypto::PublicKey& chip : chips)
    share.chips.erase(chip);
  add_backers(*allocation, share, chips, caller, backing.here);
  share.names_chips = true;
  if (counts) share.claimed = 0;
  return counts || share.chips == before ? Outcome<void>{} : save(*allocation);
}

ClusterUsage QuotaService::sum(const std::string& job) {
  // If the closing entry can't be written, the allocation still counts.
  (void)expire();
  const auto found = allocations_.find(job);
  const JobId own = found == allocations_.end() ? JobId{} : found->second.opening.job;
  return {static_cast<std::uint32_t>(firm_gpus_of_others(own)), reported_limit()};
}

Outcome<void> QuotaService::check_writable() const {
  return check_pods_writable(directory_);
}

std::vector<AllocationSummary> QuotaService::list() {
  (void)expire();
  std::vector<AllocationSummary> out;
  out.reserve(allocations_.size());
  for (const auto& [name, allocation] : allocations_) {
    const auto signers = static_cast<std::uint32_t>(allocation.opening.signatures.size());
    out.push_back({name, allocation.opening.job, allocation.chips, signers, allocation.opened,
                   allocation.until, allocation.counted});
  }
  return out;
}

Outcome<void> QuotaService::expire() {
  const TickMillis now = clock_.tick();
  for (auto next = allocations_.begin(); next != allocations_.end();) {
    OpenAllocation& allocation = next->second;
    allocation.ranks.forget(now + -ranks_life);
    std::erase_if(allocation.shares, [&](const auto& one) { return one.second.ends <= now; });
    if (allocation.ends > now) {
      ++next;
      continue;
    }
    DAYMARK_CHECK(resize(allocation, 0, errc::pod_unrenewed));
    next = allocations_.erase(next);
  }
  return {};
}

Outcome<void> QuotaService::tick() {
  DAYMARK_CHECK(expire());
  if (log_.signed_size() == log_.head().size) return {};
  DAYMARK_CHECK(log_.sign_checkpoint());
  return {};
}

}  // namespace daymark::cluster
