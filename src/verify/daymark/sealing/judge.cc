#include "daymark/sealing/judge.h"

#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/cbor/cose.h"
#include "daymark/evidence/tpm/tpm_verdict.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/history_internal.h"

namespace daymark::sealing {

namespace {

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
    DAYMARK_TRY(const internal::ChipHistory history,
                internal::read_history(request_.history, {*policy_.charter, request_.attestation,
                                                          claims_, question_.now}));
    out_.trial_ = history.trial;
    DAYMARK_CHECK(judge_licence(history));
    DAYMARK_CHECK(judge_level(history));
    return question_.zone ? judge_place(history) : Outcome<void>{};
  }

  /// The chip reports that its licence is valid, and the public log shows until when.
  Outcome<void> judge_licence(const internal::ChipHistory& history) {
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

  Outcome<void> judge_level(const internal::ChipHistory& history) {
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

  Outcome<void> judge_place(const internal::ChipHistory& history) {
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
