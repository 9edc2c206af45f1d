#include "daymark/sealing/judge.h"

#include <algorithm>
#include <map>
#include <memory>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/failure.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/bundle/charters.h"
#include "daymark/bundle/contents.h"
#include "daymark/bundle/format.h"
#include "daymark/bundle/verify.h"
#include "daymark/cbor/cose.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/tpm/tpm_verdict.h"
#include "daymark/governor/documents.h"
#include "daymark/locate/verdict.h"
#include "daymark/order/leaf_file.h"
#include "daymark/ranging/receipt.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

struct HistoryQuestion {
  Digest charter{};      ///< The fingerprint that the owner trusts.
  ByteView attestation;  ///< The history must end with this attestation.
  const governor::Attestation& claims;
  UnixMillis now;
};

struct ChipHistory {
  bool trial = false;
  crypto::PublicKey maker;  ///< According to the charter in force.
  std::uint32_t faults = 0;
  std::vector<locate::Measurement> round_trips;
  UnixMillis licensed_until;  ///< From the newest leaf; 0 if there is none or it is a denial.
};

using bundle::Part;
using bundle::PartKind;

constexpr const char* clause = "policy.charter";

/// Reads a bundle that has already been verified, so its parts are known to parse.
class HistoryReader {
 public:
  explicit HistoryReader(const HistoryQuestion& question) : question_(question) {}

  Outcome<ChipHistory> read(const std::vector<Part>& parts) {
    for (const Part& part : parts)
      DAYMARK_CHECK(about(take(part), part.name));
    const order::Charter* const charter = charters_.find(question_.claims.charter);
    if (charter == nullptr) return refuse(errc::release_history, clause);
    if (!follows_by_amendments(charter->hash)) return refuse(errc::release_transferred, clause);
    for (const Part& part : parts) {
      if (part.kind != PartKind::ranging) continue;
      DAYMARK_CHECK(about(take_ranging(part.content, *charter), part.name));
    }
    out_.faults = charter->faults;
    const auto parties = charter->party_list();
    const auto maker = std::ranges::find(parties, order::Role::maker, &order::Party::role);
    if (maker != parties.end()) out_.maker = maker->key;
    return std::move(out_);
  }

 private:
  Result<void> take(const Part& part) {
    switch (part.kind) {
      case PartKind::charter: return take_charter(part.content);
      case PartKind::order: return take_order(part.content);
      case PartKind::leaf: return take_leaf(part.content);
      default: return ok();
    }
  }

  Result<void> take_charter(ByteView encoded) {
    DAYMARK_CHECK(charters_.add({encoded.begin(), encoded.end()}));
    return ok();
  }

  Result<void> take_order(ByteView content) {
    DAYMARK_TRY(const governor::OrderParts parts, bundle::parse_order_part(content));
    DAYMARK_TRY(const order::SignedOrder read, order::parse_signed_order(parts.envelope));
    DAYMARK_TRY(const ByteView next, bundle::charter_in(read.order.kind, parts.content));
    if (read.order.kind == order::OrderKind::amend) {
      amended_.emplace(crypto::sha256(next), read.order.charter);
    }
    return next.empty() ? ok() : take_charter(next);
  }

  /// A transfer also leads from the trusted charter to another, but that one is the buyer's.
  [[nodiscard]] bool follows_by_amendments(Digest charter) const {
    for (std::size_t i = 0; i < amended_.size() && charter != question_.charter; ++i) {
      const auto before = amended_.find(charter);
      if (before == amended_.end()) return false;
      charter = before->second;
    }
    return charter == question_.charter;
  }

  Result<void> take_leaf(ByteView content) {
    DAYMARK_TRY(const order::LeafFile file, order::parse_leaf_file(content));
    order::Leaf leaf;
    DAYMARK_CHECK(order::parse_leaf_into(file.leaf, leaf));
    if (leaf.kind == order::LeafKind::licence) out_.licensed_until = leaf.not_after;
    return ok();
  }

  /// Only measurements by beacons in the current charter count.
  Result<void> take_ranging(ByteView content, const order::Charter& charter) {
    constexpr double degree = 1e-7;
    DAYMARK_TRY(const ranging::Receipt receipt, ranging::parse_receipt(content));
    DAYMARK_TRY(const geo::LatLon place,
                geo::LatLon::of(degree * receipt.place.latitude, degree * receipt.place.longitude));
    const auto beacons = charter.beacon_list();
    const auto beacon = std::ranges::find_if(beacons, [&](const order::BeaconEntry& one) {
      return crypto::key_id(one.key) == receipt.beacon && one.place == receipt.place;
    });
    if (beacon == beacons.end()) return ok();
    out_.round_trips.push_back(
        {std::string(beacon->name), place, std::string(beacon->operator_name),
         locate::to_ms(receipt.least_round_trip), question_.now - receipt.time});
    return ok();
  }

  const HistoryQuestion& question_;
  bundle::Charters charters_;
  std::map<Digest, Digest> amended_;  ///< Maps an amended charter to its predecessor.
  ChipHistory out_;
};

/// Verifies and reads a bundle. Errors, with the subject "policy.charter": those of verify_bundle;
/// errc::release_history if the bundle ends with another attestation.
Outcome<ChipHistory> read_history(ByteView bundle, const HistoryQuestion& question) {
  const bundle::BundleVerdict verdict = bundle::verify_bundle(bundle, question.charter);
  if (verdict.result != bundle::BundleResult::verified) {
    return refuse(verdict.reason, clause, "the GPU's history, " + verdict.part);
  }
  DAYMARK_TRY(const std::vector<Part> parts, bundle::parse_bundle(bundle));
  const auto attested = std::ranges::find(parts, PartKind::attestation, &Part::kind);
  if (attested == parts.end() || !equal(attested->content, question.attestation)) {
    return refuse(errc::release_history, clause);
  }
  DAYMARK_TRY(ChipHistory out, HistoryReader(question).read(parts));
  out.trial = verdict.trial;
  return out;
}

/// Two correct clocks differ by less than this.
constexpr Millis clocks_differ_most = minutes(1);

template <class Value>
bool lists(const std::vector<Value>& list, const Value& value) {
  return std::ranges::find(list, value) != list.end();
}

/// Reads an attestation without verifying its signature.
Result<governor::Attestation> claims_in(ByteView attestation) {
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(attestation));
  return governor::parse_attestation(message.payload);
}

}  // namespace

Outcome<void> judge_claims(const governor::Attestation& claims, const ReleasePolicy& policy) {
  const ChipId chip = crypto::chip_id(claims.chip);
  if (!policy.chips.empty() && !lists(policy.chips, chip)) {
    return refuse(errc::release_chip, "policy.chips", to_hex(chip.view()));
  }
  if (!claims.clock.fresh) return refuse(errc::release_time, to_hex(chip.view()));
  if (!lists(policy.standings, claims.standing)) {
    return refuse(errc::release_standing, "policy.standings",
                  fmt::format("the GPU is {}", name_of(claims.standing)));
  }
  if (policy.licence && claims.standing != governor::Standing::licensed) {
    return refuse(errc::release_licence, "policy.licence",
                  fmt::format("the GPU is {}", name_of(claims.standing)));
  }
  if (!policy.firmware.empty() && !lists(policy.firmware, claims.firmware)) {
    return refuse(errc::release_firmware, "policy.firmware", to_hex(claims.firmware));
  }
  const bool is_fenced = policy.zone && policy.zone->fence;
  if (is_fenced && claims.fence != governor::FenceResult::inside) {
    return refuse(errc::release_zone, "policy.zone.fence");
  }
  return {};
}

/// Evaluates one request.
class RequestJudge {
 public:
  explicit RequestJudge(const JudgeQuestion& question)
      : question_(question), policy_(question.policy) {}

  Outcome<MetRequest> judge(ByteView file) {
    DAYMARK_TRY(request_, about(parse_request(file), "request"));
    DAYMARK_CHECK(judge_statement());
    DAYMARK_CHECK(judge_attestation());
    DAYMARK_CHECK(judge_time());
    DAYMARK_CHECK(judge_claims(claims_, policy_));
    if (policy_.charter) DAYMARK_CHECK(judge_history());
    return out_;
  }

 private:
  Outcome<void> judge_statement() {
    DAYMARK_TRY(const RequestStatement statement,
                about(parse_statement(request_.statement), "request"));
    if (statement.sealed != question_.sealed) return refuse(errc::sealing_other, "request");
    const bool answers = question_.challenge.empty() || question_.challenge == statement.challenge;
    if (!answers) return refuse(errc::release_challenge, "--challenge");
    out_.key_ = statement.key;
    return {};
  }

  /// Verifies the attestation with the key that it states. Later clauses check whose key that is.
  Outcome<void> judge_attestation() {
    DAYMARK_TRY(const governor::Attestation stated,
                about(claims_in(request_.attestation), "attestation"));
    out_.chip_ = stated.chip;
    DAYMARK_TRY(claims_,
                about(governor::verify_attestation(request_.attestation, out_.chip_, *scratch_),
                      "attestation"));
    const bool is_about_key = equal(claims_.nonce, nonce_of(request_.statement));
    if (!is_about_key) return refuse(errc::release_statement, "attestation");
    out_.level_ = Level::host_signed;
    return {};
  }

  Outcome<void> judge_time() {
    const governor::ClockReading& clock = claims_.clock;
    if (!clock.fresh) return refuse(errc::release_time, "attestation");
    if (clock.earliest > question_.now + clocks_differ_most) {
      return refuse(errc::release_later, "attestation",
                    fmt::format("the GPU's clock shows {}, this machine's clock {}",
                                to_rfc3339(clock.earliest), to_rfc3339(question_.now)));
    }
    const Millis age = question_.now - clock.earliest;
    if (age > policy_.request_age) {
      return refuse(errc::release_age, "policy.request_age",
                    fmt::format("made {} ago, but the limit is {}", to_words(age),
                                to_words(policy_.request_age)));
    }
    out_.ends_ = question_.now + policy_.lasts;
    return {};
  }

  Outcome<void> judge_history() {
    if (request_.history.empty()) return refuse(errc::release_history, "policy.charter");
    DAYMARK_TRY(const ChipHistory history,
                read_history(request_.history,
                             {*policy_.charter, request_.attestation, claims_, question_.now}));
    out_.trial_ = history.trial;
    DAYMARK_CHECK(judge_licence(history));
    DAYMARK_CHECK(judge_level(history));
    return question_.zone ? judge_place(history) : Outcome<void>{};
  }

  /// The chip reports that its licence is valid, and the public log shows until when.
  Outcome<void> judge_licence(const ChipHistory& history) {
    if (!policy_.licence) return {};
    if (question_.now >= history.licensed_until) {
      return refuse(errc::release_licence, "policy.licence",
                    history.licensed_until.value == 0
                        ? "the last answer that it accepted from the authority was a denial"
                        : "it expired at " + to_rfc3339(history.licensed_until));
    }
    out_.ends_ = std::min(out_.ends_, history.licensed_until);
    return {};
  }

  Outcome<void> judge_level(const ChipHistory& history) {
    if (policy_.level < Level::tpm_bound) return {};
    constexpr const char* clause = "policy.level";
    if (!request_.tpm)
      return refuse(errc::release_level, clause, "the request has no TPM attestation");
    const auto attested = evidence::parse_tpm_attested(request_.tpm->attested);
    if (!attested || attested->attestation != request_.attestation) {
      return refuse(errc::release_level, clause, "the TPM signed a different attestation");
    }
    evidence::TpmJudgeOptions how;
    how.enrolment = request_.tpm->enrolment;
    how.maker = history.maker;
    how.chip = out_.chip_;
    how.as_of = question_.now;
    const evidence::TpmVerdict verdict = evidence::judge_tpm_attested(request_.tpm->attested, how);
    if (verdict.level < policy_.level) return std::unexpected(Failure(verdict.reason, clause));
    out_.level_ = verdict.level;
    return {};
  }

  Outcome<void> judge_place(const ChipHistory& history) {
    locate::Question where{.zone = *question_.zone};
    where.faults = history.faults;
    where.widening_km_per_s = locate::moving_km_per_s;
    where.with_region = false;
    std::vector<locate::Measurement> measured = history.round_trips;
    for (locate::Measurement& one : measured)
      if (one.age <= policy_.zone->still) one.age = {};
    DAYMARK_TRY(const locate::PlaceVerdict verdict, locate::judge("chip", measured, where));
    if (verdict.verdict == geo::Verdict::inside) return {};
    return refuse(errc::release_zone, "policy.zone", describe(Failure(verdict.reason, {})));
  }

  const JudgeQuestion& question_;
  const ReleasePolicy& policy_;
  Request request_;
  std::unique_ptr<governor::DocumentScratch> scratch_ =
      std::make_unique<governor::DocumentScratch>();
  governor::Attestation claims_;
  MetRequest out_;
};

Outcome<MetRequest> judge_request(ByteView file, const JudgeQuestion& question) {
  return RequestJudge(question).judge(file);
}

crypto::PublicKey claimed_chip(ByteView file) {
  const auto request = parse_request(file);
  if (!request) return {};
  const auto claims = claims_in(request->attestation);
  return claims ? claims->chip : crypto::PublicKey{};
}

}  // namespace daymark::sealing
