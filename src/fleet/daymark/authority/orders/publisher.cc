#include "daymark/authority/orders/publisher.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <set>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/mutex.h"
#include "daymark/net/errors.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/policy.h"
#include "daymark/tlog/proof.h"

namespace daymark::authority {

namespace {

class Stopwatch {
 public:
  [[nodiscard]] std::int64_t micros() const {
    using std::chrono::duration_cast, std::chrono::microseconds, std::chrono::steady_clock;
    return duration_cast<microseconds>(steady_clock::now() - start_).count();
  }

 private:
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

/// Whether those who cosigned the note fill the quorum.
bool is_filled(const tlog::Checkpoint& note, std::string_view policy_text) {
  const Result<tlog::Policy> policy = tlog::Policy::parse(policy_text);
  if (!policy) return false;
  tlog::MemberSet signers = 0;
  for (std::size_t i = 0; i < policy->member_count(); ++i) {
    if (tlog::verify_cosignature(note, policy->witness_key(i))) signers |= tlog::MemberSet{1} << i;
  }
  return policy->met_by(signers);
}

/// Whether `fewer` cosignatures fill what all of them do.
bool fills_as_much(const std::string& fewer, const std::string& all,
                   const order::Charter& charter) {
  const Result<tlog::Checkpoint> some = tlog::parse_checkpoint(fewer);
  const Result<tlog::Checkpoint> every = tlog::parse_checkpoint(all);
  const auto loses = [&](std::string_view policy) {
    return is_filled(*every, policy) && !is_filled(*some, policy);
  };
  return some && every && !loses(charter.log_policy) && !loses(charter.mirror_policy);
}

/// The peers of both policies, each once, in the charter's order.
Result<std::vector<net::WitnessPeer>> peers_of(const order::Charter& charter) {
  std::vector<net::WitnessPeer> out;
  std::set<std::string> known;
  for (const std::string_view text : {charter.log_policy, charter.mirror_policy}) {
    DAYMARK_TRY(const tlog::Policy policy, tlog::Policy::parse(text));
    for (std::size_t i = 0; i < policy.member_count(); ++i) {
      const tlog::VerifierKey& key = policy.witness_key(i);
      net::WitnessPeer peer{std::string(policy.witness_url(i)),
                            tlog::format_vkey(key.name, key.type, key.key)};
      if (!peer.url.empty() && known.insert(peer.vkey).second) out.push_back(std::move(peer));
    }
  }
  return out;
}

}  // namespace

std::vector<std::string> urls_of(std::string_view policy) {
  std::vector<std::string> out;
  const Result<tlog::Policy> parsed = tlog::Policy::parse(policy);
  for (std::size_t i = 0; parsed && i < parsed->member_count(); ++i) {
    std::string url(parsed->witness_url(i));
    const bool fresh = !url.empty() && std::ranges::find(out, url) == out.end();
    if (fresh) out.push_back(std::move(url));
  }
  return out;
}

void Publisher::replace_log(std::optional<tlog::LogStore> log) {
  const MutexLock lock(*tree_mutex_);
  ++logs_taken_;
  log_ = std::move(log);
  checked_ = false;
  ahead_.reset();
  behind_.reset();
  cosigned_.clear();
  known_.clear();
  indexed_ = {};
}

Outcome<std::string> Publisher::cosigned_head() const {
  if (!log_) return refuse(errc::authority_not_leader, "log");
  return records_.cosigned_head(log_->origin());
}

Outcome<void> Publisher::check_cosigned_head() {
  if (!log_) return refuse(errc::authority_not_leader, "log");
  if (behind_) return std::unexpected(*behind_);
  if (checked_) return {};
  DAYMARK_TRY(const std::string cosigned, records_.cosigned_head(log_->origin()));
  if (!cosigned.empty()) DAYMARK_CHECK(log_->note_cosigned_head(cosigned));
  checked_ = true;
  return {};
}

Outcome<LeafIndex> Publisher::append_once(ByteView entry) {
  DAYMARK_TRY(const std::vector<LeafIndex> indexes, append_all_once({&entry, 1}));
  return indexes.front();
}

Outcome<std::vector<LeafIndex>> Publisher::append_all_once(std::span<const ByteView> entries) {
  const Stopwatch watch;
  DAYMARK_CHECK(check_cosigned_head());
  // An order that too few witnesses cosigned is asked for again: its entry is signed by then, so
  // that every entry counts, not the newest alone.
  for (; indexed_.value < log_->head().size.value; ++indexed_.value)
    known_.emplace(log_->leaf_hash({indexed_.value}), LeafIndex{indexed_.value});
  std::vector<LeafIndex> out;
  std::vector<ByteView> fresh;
  for (const ByteView entry : entries) {
    const auto found = known_.find(tlog::hash_leaf(entry));
    out.push_back(found == known_.end() ? LeafIndex{indexed_.value + fresh.size()} : found->second);
    if (found == known_.end()) fresh.push_back(entry);
  }
  if (fresh.empty()) return out;
  const MutexLock lock(*tree_mutex_);
  DAYMARK_CHECK(log_->append(fresh));
  times_.append_us = watch.micros();
  return out;
}

Outcome<std::string> Publisher::cosigned_checkpoint(const order::Charter& charter) {
  const Stopwatch sign_watch;
  DAYMARK_CHECK(check_cosigned_head());
  DAYMARK_TRY(const std::string checkpoint, log_->sign_checkpoint());
  times_.sign_us = sign_watch.micros();
  DAYMARK_TRY(const std::vector<net::WitnessPeer> peers, peers_of(charter));
  // A mirror fetches what it cosigns: the signed head must be readable before it is asked.
  DAYMARK_CHECK(log_->publish(checkpoint));
  const Stopwatch cosign_watch;
  const std::uint64_t log = logs_taken_;
  const CosignatureRounds::Answers answers = gather(peers, checkpoint, charter);
  if (log != logs_taken_) return refuse(errc::authority_not_leader, "log");
  times_.cosign_us = cosign_watch.micros();
  ahead_.reset();
  std::string cosigned = checkpoint;
  for (const std::optional<PeerAnswer>& answer : answers) {
    if (!answer) continue;
    if (answer->cosigned) {
      cosigned += net::added_signatures(checkpoint, *answer->cosigned);
    } else if (answer->cosigned.error().error.code == errc::net_witness_ahead) {
      ahead_ = answer->cosigned.error();
      // A peer's word for a larger tree is no proof of it, a head by our own key is.
      if (!answer->head.empty()) DAYMARK_CHECK(hear_head(answer->head));
    }
  }
  std::string punctual = with_punctual(peers, checkpoint, answers);
  const bool off = punctual != cosigned;
  if (off && fills_as_much(punctual, cosigned, charter)) cosigned = std::move(punctual);
  if (cosigned != checkpoint) DAYMARK_CHECK(keep(cosigned));
  return cosigned;
}

CosignatureRounds::Answers Publisher::gather(const std::vector<net::WitnessPeer>& peers,
                                             const std::string& checkpoint,
                                             const order::Charter& charter) {
  CosignatureRounds::Answers out;
  if (!peers_.is_concurrent) {
    for (const net::WitnessPeer& peer : peers)
      out.emplace_back(ask(peer, checkpoint));
    return out;
  }
  if (!rounds_) {
    rounds_ = std::make_unique<CosignatureRounds>(std::bind_front(&Publisher::ask, this),
                                                  CosignatureRounds::Patience{});
  }
  const auto fills_both = [&](const CosignatureRounds::Answers& answers) {
    const std::string punctual = with_punctual(peers, checkpoint, answers);
    const Result<tlog::Checkpoint> note = tlog::parse_checkpoint(punctual);
    return note && is_filled(*note, charter.log_policy) && is_filled(*note, charter.mirror_policy);
  };
  if (held_ != nullptr) held_->unlock();
  out = rounds_->gather(peers, checkpoint, fills_both);
  if (held_ != nullptr) held_->lock();
  return out;
}

std::string Publisher::with_punctual(const std::vector<net::WitnessPeer>& peers,
                                     const std::string& checkpoint,
                                     const CosignatureRounds::Answers& answers) const {
  std::string out = checkpoint;
  for (std::size_t i = 0; i < peers.size(); ++i) {
    const std::optional<PeerAnswer>& answer = answers[i];
    if (!answer || !answer->cosigned || !is_punctual(peers[i], *answer->cosigned)) continue;
    out += net::added_signatures(checkpoint, *answer->cosigned);
  }
  return out;
}

PeerAnswer Publisher::ask(const net::WitnessPeer& peer, const std::string& checkpoint) {
  const auto consistency = [this](TreeSize older, TreeSize newer) -> Result<std::vector<Digest>> {
    const MutexLock lock(*tree_mutex_);
    return log_ ? log_->consistency_path(older, newer) : fail(errc::authority_not_leader);
  };
  MutexLock lock(*tree_mutex_);
  const TreeSize known = cosigned_[peer.url];
  lock.unlock();
  PeerAnswer out{peers_.ask(peer, {checkpoint, known, consistency}), {}};
  if (out.cosigned) {
    const Result<tlog::Checkpoint> head = tlog::parse_checkpoint(checkpoint);
    lock.lock();
    if (head) cosigned_[peer.url] = head->head.size;
  } else if (out.cosigned.error().error.code == errc::net_witness_ahead && peers_.fetch_head) {
    out.head = peers_.fetch_head(peer).value_or("");
  }
  return out;
}

void Publisher::ask_again(const order::Charter& charter, const std::string& url,
                          const std::string& checkpoint) {
  for (const net::WitnessPeer& peer : peers_of(charter).value_or(std::vector<net::WitnessPeer>()))
    if (peer.url == url) static_cast<void>(ask(peer, checkpoint));
}

/// Whether the peer's clock was right when it cosigned, as far as ours is.
bool Publisher::is_punctual(const net::WitnessPeer& peer, const std::string& cosigned) const {
  if (peers_.clock == nullptr) return true;
  const Result<tlog::Checkpoint> note = tlog::parse_checkpoint(cosigned);
  const Result<tlog::VerifierKey> key = tlog::parse_vkey(peer.vkey);
  if (!note || !key) return false;
  const Result<UnixMillis> time = tlog::verify_cosignature(*note, *key);
  const UnixMillis now = peers_.clock->now();
  return time && *time - now <= clock_tolerance && now - *time <= clock_tolerance;
}

Outcome<void> Publisher::hear_head(const std::string& head) {
  if (!log_) return {};
  const Outcome<void> noted = log_->note_cosigned_head(head);
  if (noted) return {};
  const Errc code = noted.error().error.code;
  if (code != errc::log_behind && code != errc::log_forked) return {};
  behind_ = noted.error();
  return noted;
}

/// In the records before the folder: a restored folder is behind the records, never ahead.
Outcome<void> Publisher::keep(const std::string& cosigned) {
  DAYMARK_CHECK(log_->note_cosigned_head(cosigned));
  DAYMARK_CHECK(records_.put_cosigned_head(log_->origin(), cosigned));
  return log_->publish(cosigned);
}

Outcome<std::string> Publisher::prove(LeafIndex index, const std::string& checkpoint) const {
  return about(log_->prove(index, checkpoint), log_->origin());
}

}  // namespace daymark::authority
