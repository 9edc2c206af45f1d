#include "daymark/authority/sync/statements.h"

#include <algorithm>
#include <future>
#include <ranges>

#include "daymark/authority/authority.h"
#include "daymark/authority/gpus/chip_directory.h"
#include "daymark/authority/gpus/ranging_receipts.h"
#include "daymark/authority/metering/summaries.h"
#include "daymark/authority/orders/order_streams.h"
#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/host_claim.h"
#include "daymark/authority/sync/chip_hosts.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/cbor/cose.h"
#include "daymark/cbor/errors.h"
#include "daymark/governor/errors.h"

namespace daymark::authority::sync {

namespace {

/// A receipt for an order that is not on record is evidence, for example of a second log. But a
/// host that has its GPU's key can invent any number of them.
constexpr std::size_t unknown_receipts_max = 64;

Result<std::uint64_t> attested_counter(ByteView stored) {
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(stored));
  DAYMARK_TRY(const governor::Attestation claims, governor::parse_attestation(message.payload));
  return claims.counter;
}

/// Whether an order on record states this place (PROTOCOL §6.3).
Outcome<bool> is_on_record(Records& records, const std::optional<ChipId>& chip,
                           const order::StreamHead& head) {
  if (head.seq == 0) return head.hash == Digest{};
  DAYMARK_TRY(const auto stored, records.order(head.hash));
  if (!stored) return false;
  DAYMARK_TRY(const std::unique_ptr<ParsedFile> parsed, parse_file(stored->file));
  DAYMARK_TRY(const auto places,
              about(stated_places(parsed->order, parsed->file.content), "order"));
  return std::ranges::any_of(places, [&](const StatedPlace& place) {
    return place.at.chip == chip && place.at.seq == head.seq;
  });
}

/// An attestation or an order receipt.
struct SignedStatement {
  Submission* submission = nullptr;
  const HeldChip* signer = nullptr;
  ByteView payload;
  std::size_t signature = 0;  ///< Its index in a SignatureGroup.
};

/// A beacon receipt that is in order if its signature is.
struct SignedRoundTrip {
  Submission* submission = nullptr;
  const HeldChip* chip = nullptr;
  RangingReceipt receipt;
  std::size_t signature = 0;
};

class StatementGroup {
 public:
  StatementGroup(const StatementStores& stores, std::span<Submission* const> group)
      : stores_(stores), group_(group) {}

  Outcome<void> store() {
    DAYMARK_CHECK(load());
    for (const SignedStatement& one : verified(Kind::attestation, governor::attestation_purpose))
      one.submission->stored = take_attestation(one);
    for (Submission* const one : group_)
      if (one->stored) one->stored = check_host(*one);
    for (const SignedStatement& one : verified(Kind::receipt, governor::order_receipt_purpose))
      one.submission->stored = take_receipt(one);
    take_round_trips();
    for (Submission* const one : open(Kind::name))
      one->stored = take_name(*one);
    metering::SummaryIntake summaries(stores_.records, stores_.now);
    for (Submission* const one : open(Kind::summary))
      one->stored = take_summary(*one, summaries);
    DAYMARK_CHECK(commit());
    return take_renewals();
  }

 private:
  /// Sorted writes take their row locks in the same order on all replicas.
  using Key = std::tuple<DocumentKind, ChipId, std::vector<Byte>>;

  [[nodiscard]] std::vector<Submission*> open(Kind kind) const {
    std::vector<Submission*> out;
    for (Submission* const one : group_)
      if (one->kind == kind && one->stored) out.push_back(one);
    return out;
  }

  Outcome<void> load() {
    std::set<ChipId> hosted;
    std::set<ChipId> signers;
    for (const Submission* const one : group_) {
      if (one->caller->purpose) hosted.insert(one->chip);
      if (one->kind != Kind::renewal) signers.insert(one->chip);
    }
    DAYMARK_TRY(hosts_, hosts_of(stores_.records, hosted));
    DAYMARK_TRY(const auto held, stores_.records.chips_among(listed(signers)));
    for (const HeldChip& one : held)
      chips_.emplace(one.chip.chip, one);
    DAYMARK_CHECK(load_documents(Kind::attestation, DocumentKind::attestation));
    DAYMARK_CHECK(load_documents(Kind::ranging, DocumentKind::ranging));
    return load_documents(Kind::name, DocumentKind::gpu_name);
  }

  Outcome<void> load_documents(Kind kind, DocumentKind stored_as) {
    std::set<ChipId> chips;
    for (const Submission* const one : open(kind))
      chips.insert(one->chip);
    DAYMARK_TRY(auto found, stores_.records.documents_among(stored_as, listed(chips)));
    for (Document& one : found)
      documents_[{stored_as, one.chip, std::move(one.subject)}] = std::move(one.body);
    return {};
  }

  /// A repeated document is written again, because only a commit waits for the standbys.
  void put(const Key& key, ByteView body) {
    documents_[key].assign(body.begin(), body.end());
    if (written_.insert(key).second) writes_.push_back(key);
  }

  Outcome<void> commit() {
    if (writes_.empty()) return {};
    // The receipts of one GPU keep their order.
    std::ranges::stable_sort(
        writes_, {}, [](const Key& key) { return std::pair(std::get<0>(key), std::get<1>(key)); });
    return stores_.records.write_together([this](Records& records) -> Outcome<void> {
      for (const Key& key : writes_) {
        const auto& [kind, chip, subject] = key;
        DAYMARK_CHECK(
            records.put_document({kind, chip, subject, std::move(documents_[key]), stores_.now}));
      }
      return {};
    });
  }

  Outcome<void> check_host(const Submission& one) {
    if (speaks_for(*one.caller, one.chip, hosts_[one.chip])) return {};
    return refuse(errc::authority_chip_denied, to_hex(one.chip.view()));
  }

  [[nodiscard]] Outcome<const HeldChip*> enrolled(const ChipId& chip) const {
    const auto found = chips_.find(chip);
    if (found == chips_.end()) return refuse(errc::authority_chip_unknown, "chip");
    return &found->second;
  }

  Outcome<void> add_signed(Submission& one, std::string_view purpose, SignatureGroup& signatures,
                           std::vector<SignedStatement>& out) const {
    DAYMARK_TRY(const cbor::Sign1 message, about(cbor::parse_sign1(one.body), "message"));
    DAYMARK_TRY(const HeldChip* const signer, enrolled(one.chip));
    DAYMARK_TRY(const std::size_t index,
                about(signatures.add(message, purpose, signer->chip.key), "message"));
    out.push_back({&one, signer, message.payload, index});
    return {};
  }

  /// The statements of this kind that their GPU has signed. The others are refused.
  std::vector<SignedStatement> verified(Kind kind, std::string_view purpose) {
    SignatureGroup signatures;
    std::vector<SignedStatement> out;
    for (Submission* const one : open(kind))
      one->stored = add_signed(*one, purpose, signatures, out);
    const std::vector<bool> valid = signatures.verify(stores_.verifier);
    for (const SignedStatement& one : out)
      if (!valid[one.signature]) one.submission->stored = refuse(errc::cose_signature, "message");
    std::erase_if(out, [](const SignedStatement& one) { return !one.submission->stored; });
    return out;
  }

  Outcome<void> take_attestation(const SignedStatement& statement) {
    Submission& one = *statement.submission;
    DAYMARK_TRY(const governor::Attestation claims,
                about(governor::parse_attestation(statement.payload), "attestation"));
    if (claims.chip != statement.signer->chip.key)
      return refuse(errc::gov_document_chip, "attestation");
    // A host that joins again shows by its GPUs' attestations that they are its own.
    const Caller& caller = *one.caller;
    if (caller.purpose == Purpose::host && !check_host(one) &&
        is_claim_of(caller.hash, claims.nonce)) {
      hosts_[one.chip] = caller.grant;
      put({DocumentKind::host, one.chip, {}}, bytes_of(caller.grant));
    }
    DAYMARK_CHECK(check_host(one));
    const Key key{DocumentKind::attestation, one.chip, {}};
    if (claims.counter < attested_counter(documents_[key]).value_or(0))
      return refuse(errc::authority_document_old, "attestation");
    put(key, one.body);
    DAYMARK_TRY(const bool agrees, agrees_with_log(claims, *statement.signer));
    if (!agrees) one.finding = errc::authority_attestation_fork;
    return {};
  }

  /// Nearly all GPUs state the same head for the fleet, and the newest head of their own stream.
  Outcome<bool> agrees_with_log(const governor::Attestation& claims, const HeldChip& held) {
    if (claims.fleet_head != known_fleet_head_) {
      DAYMARK_TRY(const bool is_known, is_on_record(stores_.records, {}, claims.fleet_head));
      if (!is_known) return false;
      known_fleet_head_ = claims.fleet_head;
    }
    if (claims.own_head == held.head) return true;
    return is_on_record(stores_.records, held.chip.chip, claims.own_head);
  }

  Outcome<void> take_receipt(const SignedStatement& statement) {
    const Submission& one = *statement.submission;
    DAYMARK_TRY(const governor::OrderReceipt receipt,
                about(governor::parse_order_receipt(statement.payload), "receipt"));
    if (receipt.chip != one.chip) return refuse(errc::gov_document_chip, "receipt");
    DAYMARK_TRY(const bool is_known, is_known_order(receipt.order));
    if (!is_known) DAYMARK_CHECK(count_unknown_order(one.chip, receipt.order));
    put({DocumentKind::receipt, one.chip, {receipt.order.begin(), receipt.order.end()}}, one.body);
    return {};
  }

  Outcome<bool> is_known_order(const Digest& order) {
    if (known_orders_.contains(order)) return true;
    DAYMARK_TRY(const auto stored, stores_.records.order(order));
    if (stored) known_orders_.insert(order);
    return stored.has_value();
  }

  /// The receipts that came first stay, so that later ones cannot displace evidence.
  Outcome<void> count_unknown_order(const ChipId& chip, const Digest& order) {
    if (!unknown_orders_.contains(chip)) {
      DAYMARK_TRY(std::set<Digest> stored, stored_unknown_orders(chip));
      unknown_orders_[chip] = std::move(stored);
    }
    std::set<Digest>& unknown = unknown_orders_[chip];
    if (unknown.size() >= unknown_receipts_max && !unknown.contains(order)) {
      return refuse(errc::authority_not_found, "order " + to_hex(order),
                    "this GPU has reached its limit of receipts for unknown orders");
    }
    unknown.insert(order);
    return {};
  }

  Outcome<std::set<Digest>> stored_unknown_orders(const ChipId& chip) {
    DAYMARK_TRY(const auto receipts, stores_.records.documents(DocumentKind::receipt, chip));
    std::set<Digest> out;
    for (const Document& one : receipts) {
      Digest order{};
      std::ranges::copy(one.subject | std::views::take(order.size()), order.begin());
      DAYMARK_TRY(const bool is_known, is_known_order(order));
      if (!is_known) out.insert(order);
    }
    return out;
  }

  /// A list is refused if any of its receipts is, but its other receipts are stored.
  void take_round_trips() {
    SignatureGroup signatures;
    std::vector<SignedRoundTrip> round_trips;
    for (Submission* const one : open(Kind::ranging))
      one->stored = add_round_trips(*one, signatures, round_trips);
    const std::vector<bool> valid = signatures.verify(stores_.verifier);
    for (const auto& [one, held, receipt, signature] : round_trips) {
      const Key key{DocumentKind::ranging,
                    one->chip,
                    {receipt.beacon.bytes.begin(), receipt.beacon.bytes.end()}};
      if (!valid[signature]) {
        one->stored = refuse(errc::cose_signature, "ranging");
      } else if (!is_later(documents_[key], held->chip, receipt.time)) {
        put(key, receipt.bytes);
      }
    }
  }

  Outcome<void> add_round_trips(Submission& one, SignatureGroup& signatures,
                                std::vector<SignedRoundTrip>& out) {
    DAYMARK_TRY(const HeldChip* const held, enrolled(one.chip));
    DAYMARK_TRY(const auto receipts, about(read_ranging(one.body), "ranging"));
    if (!beacons_) beacons_.emplace(*stores_.charters);
    Outcome<void> all_checked;
    for (const RangingReceipt& receipt : receipts) {
      const Result<std::size_t> index = beacons_->check(receipt.bytes, held->chip.key, signatures);
      if (index) out.push_back({&one, held, receipt, *index});
      if (!index) all_checked = std::unexpected(Failure(index.error(), "ranging"));
    }
    return all_checked;
  }

  /// A stored receipt that is dated ahead, or that does not verify, keeps out no other.
  bool is_later(ByteView stored, const ChipRecord& chip, UnixMillis time) {
    const Result<ranging::Receipt> said = ranging::parse_receipt(stored);
    return said && said->time > time && said->time <= stores_.now + minutes(5) &&
           beacons_->verify(stored, chip.key);
  }

  Outcome<void> take_name(const Submission& one) {
    DAYMARK_CHECK(enrolled(one.chip));
    const std::string_view label = text_of(one.body);
    const std::size_t slash = label.find('/');
    const bool is_valid = slash != std::string_view::npos &&
                          is_plain_name(label.substr(0, slash)) &&
                          is_plain_name(label.substr(slash + 1));
    if (!is_valid) return refuse(errc::cbor_range, "name");
    const Key key{DocumentKind::gpu_name, one.chip, {}};
    if (!equal(documents_[key], one.body)) put(key, one.body);
    return {};
  }

  Outcome<void> take_summary(Submission& one, metering::SummaryIntake& summaries) {
    DAYMARK_TRY(const HeldChip* const gpu, enrolled(one.chip));
    DAYMARK_TRY(const auto accepted, summaries.take(gpu->chip, one.body));
    for (const Document& document : accepted.documents)
      put({document.kind, document.chip, document.subject}, document.body);
    if (accepted.lacks_previous) one.finding = errc::authority_not_found;
    return {};
  }

  static Outcome<void> check_requester(const Submission& one) {
    if (!one.caller->chip) return {};
    DAYMARK_TRY(const ChipId chip, about(requesting_chip(one.body), "request"));
    if (chip == one.chip) return {};
    return refuse(errc::authority_chip_denied, to_hex(chip.view()));
  }

  Outcome<void> take_renewals() {
    for (Submission* const one : open(Kind::renewal))
      one->stored = check_requester(*one);
    const std::vector<Submission*> requests = open(Kind::renewal);
    if (requests.empty()) return {};
    std::vector<ByteView> bodies;
    std::ranges::transform(requests, std::back_inserter(bodies), &Submission::body);
    DAYMARK_TRY(const auto verdicts, stores_.renewals->take(bodies));
    for (std::size_t i = 0; i < requests.size(); ++i) {
      if (!verdicts[i])
        requests[i]->stored = std::unexpected(Failure(verdicts[i].error(), "request"));
    }
    return {};
  }

  const StatementStores& stores_;
  std::span<Submission* const> group_;
  std::map<ChipId, std::string> hosts_;
  std::map<ChipId, HeldChip> chips_;
  std::map<Key, std::vector<Byte>> documents_;  ///< As stored, or as about to be stored.
  std::set<Key> written_;
  std::vector<Key> writes_;
  std::set<Digest> known_orders_;
  std::map<ChipId, std::set<Digest>> unknown_orders_;  ///< Those with a receipt from the GPU.
  order::StreamHead known_fleet_head_;
  std::optional<RangingVerifier> beacons_;
};

}  // namespace

void store_statements(const StatementStores& stores, std::span<Submission* const> group) {
  const Outcome<void> done = StatementGroup(stores, group).store();
  if (done) return;
  // A refusal may rest on another statement of the group, which is not durable now.
  for (Submission* const one : group)
    one->stored = done;
}

std::vector<Submission> submissions_of(const Request& request, const Caller& caller) {
  std::vector<Submission> out;
  std::set<ChipId> ranged;
  for (const Statement& one : request.statements) {
    Submission& added = out.emplace_back(Submission{one.kind, one.chip, one.body, &caller});
    if (one.kind < Kind::renewal || one.kind > Kind::summary)
      added.stored = refuse(errc::cbor_range, "kind");
    // Beacon receipts cost the most to verify, and all hosts wait for the same commit.
    if (one.kind == Kind::ranging && !ranged.insert(one.chip).second)
      added.stored = refuse(errc::authority_rate, "ranging");
  }
  return out;
}

Outcome<std::vector<Verdict>> verdicts_of(std::span<const Submission> submissions) {
  std::vector<Verdict> out;
  for (const Submission& one : submissions) {
    const Errc code = one.stored ? Errc{} : one.stored.error().error.code;
    if (!one.stored && status_of(code) >= 500) return std::unexpected(one.stored.error());
    out.push_back({code, one.finding});
  }
  return out;
}

static_assert(statements_max <= renewal_group_max, "every job fits into a group");

StatementWriter::StatementWriter(Authority& authority)
    : authority_(authority), queue_([this](const std::vector<Job>& jobs) { process(jobs); }) {}

void StatementWriter::store_then(std::span<Submission> submissions, std::function<void()> done) {
  Job job{submissions, std::move(done)};
  if (!authority_.is_concurrent()) return process({&job, 1});
  queue_.push(std::move(job));
}

void StatementWriter::store(std::span<Submission> submissions) {
  const auto done = std::make_shared<std::promise<void>>();
  const std::future<void> stored = done->get_future();
  store_then(submissions, [done] { done->set_value(); });
  stored.wait();
}

void StatementWriter::process(std::span<const Job> jobs) {
  while (!jobs.empty()) {
    std::vector<Submission*> group;
    std::size_t taken = 0;
    for (; taken < jobs.size(); ++taken) {
      if (group.size() + jobs[taken].submissions.size() > renewal_group_max) break;
      for (Submission& one : jobs[taken].submissions)
        group.push_back(&one);
    }
    store_statements({authority_.records(), *verifier_, authority_.clock().now(),
                      &authority_.orders().charters(), &authority_.renewals()},
                     group);
    for (const Job& job : jobs.first(taken))
      job.done();
    jobs = jobs.subspan(taken);
  }
}

}  // namespace daymark::authority::sync
