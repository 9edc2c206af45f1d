#include "daymark/cluster/log_verifier.h"

#include <algorithm>
#include <map>

#include "daymark/cluster/errors.h"
#include "daymark/tlog/checkpoint.h"
#include "daymark/tlog/frontier.h"

namespace daymark::cluster {

namespace {

/// Checks that the signed checkpoint covers exactly these entries.
Result<void> check_log(const Record& record, Verification& out) {
  DAYMARK_TRY(const tlog::VerifierKey key, tlog::parse_vkey(record.vkey));
  DAYMARK_TRY(const tlog::Checkpoint head, tlog::parse_checkpoint(record.head));
  DAYMARK_CHECK(tlog::verify_log_signature(head, key));
  tlog::Frontier tree;
  for (const std::vector<Byte>& entry : record.entries)
    tree.append(tlog::hash_leaf(entry));
  const tlog::TreeHead found{tree.size(), tree.root()};
  if (found != head.head) return fail(errc::pod_tree);
  out.signer = key.key;
  out.head = found;
  return ok();
}

Result<void> check_continues(const Record& record, const Record& before) {
  const bool continues =
      record.vkey == before.vkey && record.entries.size() >= before.entries.size() &&
      std::ranges::equal(before.entries, std::span(record.entries).first(before.entries.size()));
  return continues ? ok() : fail(errc::pod_other_log);
}

/// Replays the log from its first entry.
class LogReplay {
 public:
  LogReplay(const VerifyOptions& options, Verification& out) : options_(options), out_(out) {}

  void add_details(const AllocationDetails& opening) { openings_[opening.job] = &opening; }

  Result<void> apply(const Entry& entry) {
    const std::uint32_t had = table_.chips_of(entry.job);
    table_.set(entry.job, entry.chips);
    if (table_.sum() != entry.sum) add_finding(entry, errc::pod_wrong_sum);
    if (entry.chips == 0) {
      close(entry);
    } else {
      DAYMARK_CHECK(open(entry));
      if (entry.chips > had) verify_growth(entry);
    }
    ++index_;
    return ok();
  }

  void finish() { out_.open_chips = table_.sum(); }

 private:
  void add_finding(const Entry& entry, Errc code) {
    out_.findings.push_back({index_, entry.job, entry.time, code});
  }

  Result<void> open(const Entry& entry) {
    const auto [found, is_new] = open_.try_emplace(entry.job, out_.pods.size());
    if (is_new) {
      out_.pods.push_back({.job = entry.job, .name = {}, .opened = entry.time, .closed = {}});
    }
    VerifiedAllocation& allocation = out_.pods[found->second];
    allocation.chips = std::max(allocation.chips, entry.chips);
    const auto known = openings_.find(entry.job);
    if (known == openings_.end() || known->second->name.empty()) return ok();
    const AllocationDetails& opening = *known->second;
    if (hide_name(opening.salt, opening.name) != entry.name) return fail(errc::pod_name);
    allocation.name = opening.name;
    return ok();
  }

  void close(const Entry& entry) {
    const auto found = open_.find(entry.job);
    if (found == open_.end()) return;
    out_.pods[found->second].closed = entry.time;
    open_.erase(found);
    forget_chips(entry.job);
  }

  void forget_chips(const JobId& job) {
    std::erase_if(chips_, [&](const auto& one) { return one.second == job; });
  }

  void verify_growth(const Entry& entry) {
    if (table_.sum() > out_.most) {
      out_.most = table_.sum();
      out_.most_at = entry.time;
    }
    const ClusterLimit known{options_.cluster, false};
    const bool within = check_sum(table_.sum(), entry.bound) && check_sum(table_.sum(), known);
    // If the reader gave a limit, it applies even where the log claims observe-only mode.
    const bool limits = !entry.bound.observed || options_.cluster != 0;
    if (!within && limits) add_finding(entry, errc::pod_exceeded);
    if (!within && !limits) ++out_.noted;
    if (entry.bound.chips == 0 && limits && options_.cluster == 0) ++out_.unbounded;
    verify_signatures(entry);
  }

  void verify_signatures(const Entry& entry) {
    VerifiedAllocation& allocation = out_.pods[open_.at(entry.job)];
    allocation.signers = 0;
    forget_chips(entry.job);
    const auto known = openings_.find(entry.job);
    if (known == openings_.end()) return;
    for (const ChipSignature& signature : known->second->signatures) {
      const Result<governor::Permit> permit = check_signature(signature, entry.job, entry.sum);
      if (!permit) {
        add_finding(entry, permit.error().code);
      } else if (!governor::is_free(permit->standing)) {
        count_signer(entry, signature.chip, allocation);
      }
    }
    if (allocation.signers > entry.chips) add_finding(entry, errc::pod_full);
  }

  void count_signer(const Entry& entry, const crypto::PublicKey& chip,
                    VerifiedAllocation& allocation) {
    const auto [found, is_new] = chips_.try_emplace(chip, entry.job);
    if (found->second != entry.job) add_finding(entry, errc::pod_chip_taken);
    if (is_new) ++allocation.signers;
  }

  const VerifyOptions& options_;
  Verification& out_;
  AllocationTable table_;
  std::uint64_t index_ = 0;
  std::map<JobId, const AllocationDetails*> openings_;
  std::map<JobId, std::size_t> open_;  ///< Indexes into out_.pods.
  std::map<crypto::PublicKey, JobId> chips_;
};

}  // namespace

Result<Verification> judge(const Record& record, const VerifyOptions& options) {
  Verification out;
  DAYMARK_CHECK(check_log(record, out));
  if (options.before != nullptr) DAYMARK_CHECK(check_continues(record, *options.before));
  LogReplay replay(options, out);
  for (const AllocationDetails& opening : record.openings)
    replay.add_details(opening);
  for (const std::vector<Byte>& entry : record.entries) {
    DAYMARK_TRY(const Entry parsed, parse_entry(entry));
    DAYMARK_CHECK(replay.apply(parsed));
  }
  replay.finish();
  if (options.signer != nullptr && out.signer != *options.signer) return fail(errc::pod_signer);
  return out;
}

}  // namespace daymark::cluster
