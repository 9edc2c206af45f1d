#include "daymark/authority/licences/renewal_desk.h"

#include <algorithm>
#include <numeric>
#include <ranges>

#include "daymark/authority/protocol/errors.h"
#include "daymark/cbor/cose.h"
#include "daymark/cbor/errors.h"
#include "daymark/order/errors.h"

namespace daymark::authority {

/// A request of an enrolled chip whose signature has not been verified yet.
struct RenewalDesk::Incoming {
  std::size_t place = 0;  ///< in its group
  ByteView message;
  ByteView covered;  ///< by the signature
  crypto::Signature signature;
  std::uint64_t counter = 0;
  std::uint64_t licence = 0;
  std::uint64_t slot = 0;
  IndexedChip* chip = nullptr;
};

RenewalDesk::RenewalDesk(Parts parts)
    : records_(*parts.records),
      shared_(parts.shared),
      verifier_(std::move(parts.verifier)),
      book_(std::move(parts.disk), parts.segment_bytes) {}

Outcome<std::unique_ptr<RenewalDesk>> RenewalDesk::open(Parts parts) {
  std::unique_ptr<RenewalDesk> out(new RenewalDesk(std::move(parts)));
  RenewalDesk& desk = *out;
  const MutexLock taking(desk.take_mutex_);
  {
    const MutexLock lock(desk.chips_mutex_);
    DAYMARK_CHECK(desk.chips_.catch_up(desk.records_));
  }
  if (desk.shared_ != nullptr) return out;
  const auto recall = [&](ByteView request)
                          DAYMARK_REQUIRES(desk.take_mutex_) { desk.recall(request); };
  DAYMARK_CHECK(desk.book_.open(recall));
  desk.former_.clear();
  return out;
}

Outcome<std::vector<RenewalVerdict>> RenewalDesk::take(std::span<const ByteView> messages) {
  if (messages.size() > renewal_group_max) return refuse(errc::cbor_length, "requests");
  const MutexLock taking(take_mutex_);
  DAYMARK_CHECK(index_new_chips());
  const std::size_t purpose_size = order::renewal_purpose.size();
  space_.resize(std::transform_reduce(
      messages.begin(), messages.end(), std::size_t{0}, std::plus(), [&](ByteView message) {
        return std::min(message.size(), signed_request_max) + purpose_size;
      }));
  MutableBytes space = space_;
  std::vector<RenewalVerdict> out;
  std::vector<Incoming> incoming;
  out.reserve(messages.size());
  incoming.reserve(messages.size());
  for (const ByteView message : messages) {
    Result<Incoming> one = read(message, space);
    out.emplace_back(one ? fail(errc::cose_signature, field::cose_signature_field)
                         : fail(one.error()));
    if (!one) continue;
    one->place = out.size() - 1;
    incoming.push_back(*one);
  }
  const std::span<bool> valid = std::span(*valid_).first(incoming.size());
  verify(incoming, valid);
  std::size_t genuine = 0;
  for (std::size_t i = 0; i < incoming.size(); ++i) {
    if (valid[i]) incoming[genuine++] = incoming[i];
  }
  incoming.resize(genuine);
  DAYMARK_CHECK(shared_ == nullptr ? keep_in_book(incoming, out) : keep_shared(incoming, out));
  return out;
}

Outcome<void> RenewalDesk::keep_in_book(std::span<const Incoming> incoming,
                                        std::span<RenewalVerdict> out) {
  for (const Incoming& one : incoming)
    out[one.place] = settle(one);
  return write();
}

Outcome<void> RenewalDesk::keep_shared(std::span<const Incoming> incoming,
                                       std::span<RenewalVerdict> out) {
  std::vector<SlotRequest> requests;
  requests.reserve(incoming.size());
  for (const Incoming& one : incoming) {
    const Digest hash = order::request_hash(one.message);
    requests.push_back(
        {one.slot, {one.counter, hash, one.message.size(), one.licence}, one.message});
  }
  DAYMARK_TRY(const std::vector<bool> is_kept, shared_->put(requests));
  for (std::size_t i = 0; i < incoming.size(); ++i) {
    out[incoming[i].place] = is_kept[i]
                                 ? RenewalVerdict(requests[i].facts.hash)
                                 : fail(errc::authority_document_old, field::renewal_request);
  }
  return {};
}

Outcome<void> RenewalDesk::index_new_chips() {
  DAYMARK_TRY(const std::uint64_t enrolled, records_.chip_count());
  const MutexLock lock(chips_mutex_);
  return enrolled > chips_.size() ? chips_.catch_up(records_) : Outcome<void>{};
}

Outcome<void> RenewalDesk::catch_up() {
  if (shared_ == nullptr) return {};
  DAYMARK_CHECK(index_new_chips());
  for (Page page{.after = 0, .limit = renewal_group_max};;) {
    DAYMARK_TRY(const std::vector<SlotRequest> found, shared_->page(page));
    if (found.empty()) return {};
    const MutexLock lock(chips_mutex_);
    for (const SlotRequest& request : found) {
      if (IndexedChip* const chip = chips_.at(request.slot)) chip->newest = request.facts;
    }
    page.after = found.back().slot + 1;
  }
}

Outcome<std::optional<std::uint64_t>> RenewalDesk::taken_by_all() {
  if (shared_ == nullptr) return std::nullopt;
  DAYMARK_CHECK(index_new_chips());
  return shared_->taken();
}

Outcome<Digest> RenewalDesk::take_one(ByteView message) {
  DAYMARK_TRY(const std::vector<RenewalVerdict> verdicts, take({&message, 1}));
  return about(verdicts.front(), "request");
}

/// Writes the signed bytes to the front of `space`, and advances `space` past them.
Result<RenewalDesk::Incoming> RenewalDesk::read(ByteView message, MutableBytes& space) {
  DAYMARK_TRY(const ParsedRenewal parsed, parse_signed_renewal(message));
  const MutexLock lock(chips_mutex_);
  const std::optional<std::uint64_t> slot = chips_.slot_of(parsed.message.key, parsed.request.chip);
  if (!slot) return fail(errc::authority_chip_unknown);
  Incoming out{.place = 0,
               .message = message,
               .covered = {},
               .signature = parsed.message.signature,
               .counter = parsed.request.counter,
               .licence = parsed.request.licence,
               .slot = *slot,
               .chip = chips_.at(*slot)};
  DAYMARK_TRY(out.covered, cbor::signed_bytes(parsed.message, order::renewal_purpose, space));
  space = space.subspan(out.covered.size());
  return out;
}

void RenewalDesk::verify(std::span<const Incoming> incoming, std::span<bool> valid) const {
  std::vector<lanes::SignedMessage> signatures;
  signatures.reserve(incoming.size());
  for (const Incoming& one : incoming)
    signatures.push_back({&one.chip->key, one.covered, &one.signature});
  verifier_->verify(signatures, valid);
}

/// Compares a verified request's counter with that of the chip's newest request.
RenewalVerdict RenewalDesk::settle(const Incoming& incoming) {
  IndexedChip& chip = *incoming.chip;
  const Digest hash = order::request_hash(incoming.message);
  if (chip.has_asked() && chip.newest.hash == hash) return hash;
  if (chip.has_asked() && incoming.counter <= chip.newest.counter) {
    return fail(errc::authority_document_old, field::renewal_request);
  }
  replace(chip, {incoming.counter, hash, incoming.message.size(), incoming.licence});
  fresh_.push_back(incoming.message);
  return hash;
}

void RenewalDesk::replace(IndexedChip& chip, const NewestRequest& newest) {
  const MutexLock lock(chips_mutex_);
  former_.push_back({&chip, chip.newest});
  live_bytes_ += std::uint64_t{newest.size} - chip.newest.size;
  chip.newest = newest;
}

/// Writes the new requests, or rolls them back if that fails.
Outcome<void> RenewalDesk::write() {
  const Outcome<void> written = fresh_.empty() ? Outcome<void>{} : book_.add(fresh_);
  if (!written) undo();
  fresh_.clear();
  former_.clear();
  // The group is durable already, so a failed compaction is only retried after a later group.
  if (written && book_.worth_cleaning(live_bytes_)) {
    (void)book_.clean([this](ByteView request) { return is_newest(request); });
  }
  return written;
}

void RenewalDesk::undo() {
  const MutexLock lock(chips_mutex_);
  for (const Former& former : std::views::reverse(former_)) {
    live_bytes_ += std::uint64_t{former.newest.size} - former.chip->newest.size;
    former.chip->newest = former.newest;
  }
}

/// Loads a stored request at startup. It was verified when it arrived. Of two with the same
/// counter, the later one was acknowledged, and the earlier one is left from a write that reported
/// failure.
void RenewalDesk::recall(ByteView request) {
  const Result<ParsedRenewal> parsed = parse_signed_renewal(request);
  if (!parsed) return;
  MutexLock lock(chips_mutex_);
  IndexedChip* const chip = chips_.find(parsed->message.key, parsed->request.chip);
  if (chip == nullptr || parsed->request.counter < chip->newest.counter) return;
  lock.unlock();
  replace(*chip, {parsed->request.counter, order::request_hash(request), request.size(),
                  parsed->request.licence});
  former_.clear();
}

bool RenewalDesk::is_newest(ByteView request) const {
  const Result<ParsedRenewal> parsed = parse_signed_renewal(request);
  if (!parsed) return false;
  const MutexLock lock(chips_mutex_);
  const IndexedChip* const chip = chips_.find(parsed->message.key, parsed->request.chip);
  return chip != nullptr && chip->has_asked() && chip->newest.hash == order::request_hash(request);
}

}  // namespace daymark::authority
