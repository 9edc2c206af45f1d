#include "daymark/sim/supernode/proof_verifier.h"

#include <algorithm>
#include <memory>
#include <set>

#include <fmt/format.h>

#include "daymark/bundle/errors.h"
#include "daymark/cbor/cose.h"
#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"
#include "daymark/order/leaf_file.h"
#include "daymark/sim/supernode/errors.h"

namespace daymark::supernode {

namespace {

using bundle::BundleResult;
using bundle::BundleVerdict;
using bundle::Part;
using bundle::PartKind;

/// Verifies a proof in one pass.
class ProofVerifier {
 public:
  ProofVerifier(const Proof& proof, ProofVerdict& out) : proof_(proof), out_(out) {}

  Outcome<void> run(const std::optional<Digest>& trust) {
    if (proof_.chips.empty()) return refuse(errc::supernode_form, "proof");
    std::optional<Digest> charter = trust;
    for (const std::vector<Part>& chip : proof_.chips) {
      DAYMARK_CHECK(verify_chip(chip, charter));
      charter = out_.charter;  // all chips must belong to the same fleet
    }
    for (const SignedMoment& moment : proof_.moments)
      DAYMARK_CHECK(verify_moment(moment));
    DAYMARK_CHECK(verify_last_moment());
    return verify_allocations();
  }

 private:
  struct KnownChip {
    crypto::PublicKey key;
    std::uint64_t counter = 0;  ///< the chip's counter at the last verified moment
    std::uint64_t last = 0;     ///< its counter at the end of its bundle
  };

  Outcome<void> verify_chip(const std::vector<Part>& parts, const std::optional<Digest>& charter) {
    const std::string name = fmt::format("chip {}", out_.chips + 1);
    const BundleVerdict verdict = bundle::verify_bundle(bundle::print_bundle(parts), charter);
    out_.charter = verdict.charter;
    out_.trial = out_.trial || verdict.trial;
    if (verdict.result == BundleResult::refused) {
      return refuse(verdict.reason, fmt::format("{}, {}", name, verdict.part));
    }
    DAYMARK_CHECK(about(read_facts(parts), name));
    ++out_.chips;
    return {};
  }

  /// The parts have already been verified.
  Result<void> read_facts(const std::vector<Part>& parts) {
    for (const Part& part : parts) {
      if (part.kind == PartKind::attestation) DAYMARK_CHECK(read_attestation(part.content));
      if (part.kind == PartKind::leaf) DAYMARK_CHECK(read_licence(part.content));
      if (part.kind == PartKind::receipt) DAYMARK_CHECK(read_receipt(part.content));
    }
    return ok();
  }

  Result<void> read_attestation(ByteView content) {
    DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(content));
    DAYMARK_TRY(const governor::Attestation claims, governor::parse_attestation(message.payload));
    if (!keys_.insert(claims.chip).second) return fail(errc::supernode_chip);
    chips_.push_back({claims.chip, 0, claims.counter});
    return ok();
  }

  Result<void> read_licence(ByteView content) {
    DAYMARK_TRY(const order::LeafFile file, order::parse_leaf_file(content));
    const auto leaf = std::make_unique<order::Leaf>();
    DAYMARK_CHECK(order::parse_leaf_into(file.leaf, *leaf));
    if (leaf->kind != order::LeafKind::licence) return ok();
    out_.cluster =
        out_.cluster == 0 ? leaf->cluster_max : std::min(out_.cluster, leaf->cluster_max);
    return ok();
  }

  Result<void> read_receipt(ByteView content) {
    DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(content));
    DAYMARK_TRY(const governor::OrderReceipt said, governor::parse_order_receipt(message.payload));
    if (said.kind != order::OrderKind::suspend) return ok();
    auto found = std::ranges::find(out_.suspensions, said.order, &VerifiedSuspension::order);
    if (found == out_.suspensions.end()) {
      out_.suspensions.push_back({said.order, 0, said.binds_at, said.ends_at});
      found = out_.suspensions.end() - 1;
    }
    ++found->chips;
    return ok();
  }

  Outcome<void> verify_moment(const SignedMoment& moment) {
    if (moment.attestations.size() != chips_.size()) {
      return refuse(errc::supernode_moment, moment.name);
    }
    VerifiedMoment judged{.name = moment.name, .time = {}};
    for (std::size_t i = 0; i < chips_.size(); ++i)
      DAYMARK_CHECK(about(verify_state(moment.attestations[i], chips_[i], judged), moment.name));
    judged.time = {judged.time.value / 1000 * 1000};
    out_.moments.push_back(std::move(judged));
    return {};
  }

  static Result<void> verify_state(ByteView attestation, KnownChip& chip, VerifiedMoment& out) {
    const auto scratch = std::make_unique<governor::DocumentScratch>();
    DAYMARK_TRY(const governor::Attestation claims,
                governor::verify_attestation(attestation, chip.key, *scratch));
    const bool is_named = std::ranges::equal(claims.nonce, bytes_of(out.name));
    if (!is_named || claims.counter < chip.counter) return fail(errc::supernode_moment);
    chip.counter = claims.counter;
    ++out.standings.at(static_cast<std::size_t>(claims.standing));
    out.time = std::max(out.time, claims.clock.latest);
    return ok();
  }

  /// Checks that no moment is later than the end of a chip's bundle.
  Outcome<void> verify_last_moment() const {
    const bool holds = std::ranges::all_of(
        chips_, [](const KnownChip& chip) { return chip.counter <= chip.last; });
    return holds ? Outcome<void>{} : refuse(errc::supernode_moment, proof_.moments.back().name);
  }

  Outcome<void> verify_allocations() {
    DAYMARK_CHECK(check_owner());
    DAYMARK_TRY(const cluster::Record record, about(cluster::parse_record(proof_.pods), "pods"));
    for (const cluster::AllocationDetails& opening : record.openings) {
      const bool known = std::ranges::all_of(opening.signatures, [&](const auto& signature) {
        return keys_.contains(signature.chip);
      });
      if (!known) return refuse(errc::supernode_chip, "pods");
    }
    DAYMARK_TRY(out_.pods, about(cluster::judge(record, {.cluster = out_.cluster}), "pods"));
    const auto& findings = out_.pods.findings;
    if (findings.empty()) return {};
    return refuse(findings.front().code, fmt::format("pods, entry {}", findings.front().entry));
  }

  /// Checks that an owner in the charter signed the allocation record.
  Outcome<void> check_owner() const {
    DAYMARK_TRY(const order::Charter charter,
                about(order::parse_charter(proof_.chips.front().front().content), "charter"));
    const Digest wanted = crypto::sha256(proof_.pods);
    const bool vouched = std::ranges::any_of(charter.party_list(), [&](const order::Party& party) {
      const auto said = cbor::open_sign1(proof_.owner, register_purpose, party.key);
      return party.role == order::Role::owner && said && std::ranges::equal(*said, wanted);
    });
    return vouched ? Outcome<void>{} : refuse(errc::supernode_owner, "pods");
  }

  const Proof& proof_;
  ProofVerdict& out_;
  std::vector<KnownChip> chips_;
  std::set<crypto::PublicKey> keys_;
};

void refuse_with(const Failure& failure, ProofVerdict& out) {
  out.reason = failure.error.code;
  out.part = failure.subject;
}

}  // namespace

ProofVerdict judge_proof(ByteView file, const std::optional<Digest>& trust) {
  ProofVerdict out;
  const Outcome<Proof> proof = parse_proof(file);
  if (!proof) {
    refuse_with(proof.error(), out);
    return out;
  }
  const Outcome<void> judged = ProofVerifier(*proof, out).run(trust);
  if (!judged) {
    refuse_with(judged.error(), out);
    return out;
  }
  out.result = trust ? BundleResult::verified : BundleResult::consistent;
  out.reason = trust ? errc::bundle_verified : errc::bundle_untrusted;
  return out;
}

}  // namespace daymark::supernode
