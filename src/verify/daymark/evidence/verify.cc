#include "daymark/evidence/verify.h"

#include <utility>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/governor/governor_eat.h"
#include "daymark/evidence/host_identity.h"
#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/evidence/tpm/tpm_quote_file.h"

namespace daymark::evidence {

namespace {

using Verdicts = std::vector<EvidenceVerdict>;

std::optional<std::vector<Byte>> bytes_of_challenge(const std::optional<Challenge>& challenge) {
  return challenge ? std::optional(challenge->bytes()) : std::nullopt;
}

VerifyOptions report_options(const Question& question) {
  VerifyOptions out;
  out.as_of = question.as_of;
  out.answers = question.answers;
  out.ocsp_nonce = question.answers_nonce;
  out.references = question.references;
  out.corims = question.device_corims;
  out.policy = question.policy;
  return out;
}

TpmQuoteOptions quote_options(const Question& question) {
  TpmQuoteOptions out = question.tpm;
  out.as_of = question.as_of;
  out.nonce = bytes_of_challenge(question.challenge);
  out.policy = question.policy;
  return out;
}

/// Combines the statement with its separate files.
Outcome<TpmQuoteEvidence> gather(ByteView statement, const std::string& name,
                                 const TpmParts& parts) {
  DAYMARK_TRY(TpmQuoteEvidence out, about(parse_tpm_file(statement), name));
  if (!parts.signature.empty()) out.signature = parts.signature;
  if (!parts.pcrs.empty()) {
    DAYMARK_TRY(out.pcrs, about(parse_pcr_values(parts.pcrs, out.attest), "PCR values"));
  }
  if (parts.log) {
    out.event_log = *parts.log;
    out.has_log = true;
  }
  return out;
}

/// A chip's key is Ed25519.
Outcome<crypto::PublicKey> chip_key_of(const VerifyingKey& key) {
  if (key.kind() != KeyKind::ed25519) {
    return refuse(errc::verifying_key, "key", "a governor's key must be Ed25519");
  }
  crypto::PublicKey out;
  out.bytes = array_of<sizeof out.bytes>(key.spki().last(sizeof out.bytes));
  return out;
}

TokenOptions token_options(const Question& question) {
  TokenOptions out;
  out.key = question.key;
  out.nonce = bytes_of_challenge(question.challenge);
  out.as_of = question.as_of;
  out.references = question.corims;
  return out;
}

SubmoduleOptions submodule_options(const Question& question) {
  SubmoduleOptions out;
  out.report = report_options(question);
  out.chain = question.chain;
  out.token = token_options(question);
  out.token.key = question.governor.submodule_key;
  out.token.nonce.reset();
  out.quote = quote_options(question);
  out.quote.nonce.reset();
  out.quote_signature = question.tpm_parts.signature;
  out.quote_pcrs = question.tpm_parts.pcrs;
  out.event_log = question.tpm_parts.log.value_or(std::vector<Byte>());
  for (const auto& [name, challenge] : question.governor.submodule_challenges)
    out.nonces[name] = challenge.bytes();
  return out;
}

Outcome<Verdicts> judge_governor(const NamedContent& file, const Question& question) {
  GovernorOptions how;
  how.as_of = question.as_of;
  how.nonce = bytes_of_challenge(question.challenge);
  if (question.key) {
    DAYMARK_TRY(how.key, chip_key_of(*question.key));
  }
  how.chip = question.governor.chip;
  how.age_most = question.governor.age_most;
  how.submodules = submodule_options(question);
  return Verdicts{verify_governor(file.name, file.content, how)};
}

Outcome<Verdicts> judge_tpm(const NamedContent& file, const Question& question) {
  DAYMARK_TRY(const auto evidence, gather(file.content, file.name, question.tpm_parts));
  return Verdicts{verify_tpm_quote(evidence, quote_options(question))};
}

Outcome<Verdicts> judge_host(const NamedContent& file, const Question& question) {
  HostEvidence host;
  host.description.assign(file.content.begin(), file.content.end());
  if (question.tpm_parts.quote) {
    DAYMARK_TRY(host.quote, gather(*question.tpm_parts.quote, "quote", question.tpm_parts));
  } else {
    host.signature = question.tpm_parts.signature;
  }
  return Verdicts{verify_host(host, quote_options(question))};
}

Outcome<Verdicts> judge_activation(const NamedContent& file, const Question& question) {
  TpmActivationOptions how;
  how.as_of = question.as_of;
  how.authorities = question.tpm.authorities;
  if (question.tpm.challenger != crypto::PublicKey{}) how.challenger = question.tpm.challenger;
  return Verdicts{verify_tpm_activation(file.content, how)};
}

Outcome<Verdicts> judge_token(const NamedContent& file, const Question& question) {
  return Verdicts{verify_token(file.name, file.content, token_options(question))};
}

/// A report begins with the version of SPDM, 0x10 to 0x12, and is read from text as well.
bool may_be_report(ByteView content) {
  constexpr std::string_view beginnings =
      "\x10\x11\x12"
      "1{[<";
  return content.empty() || beginnings.contains(static_cast<char>(content.front()));
}

}  // namespace

std::vector<Byte> unwrapped(std::vector<Byte> content) {
  if (may_be_report(content)) return content;
  auto inside = bytes_in_text(content);
  if (!inside) return content;
  const auto kind = kind_of(*inside);
  return kind && kind != EvidenceKind::nvidia ? *std::move(inside) : content;
}

std::optional<EvidenceKind> kind_of(ByteView content) {
  if (is_governor_eat(content)) return EvidenceKind::governor;
  if (is_tpm_activation(content)) return EvidenceKind::activation;
  if (is_host_file(content)) return EvidenceKind::host;
  if (is_tpm_file(content)) return EvidenceKind::tpm;
  if (is_token_file(content)) return EvidenceKind::token;
  if (is_reference_file(content)) return EvidenceKind::references;
  return parse_evidence_file(content) ? std::optional(EvidenceKind::nvidia) : std::nullopt;
}

Result<Verifier> Verifier::create() {
  DAYMARK_TRY(NvidiaVerifier reports, NvidiaVerifier::create());
  DAYMARK_TRY(RimVerifier references, RimVerifier::create());
  return Verifier(std::move(reports), std::move(references));
}

Outcome<Verdicts> Verifier::verify(const NamedContent& file, const Question& question) const {
  const auto kind = file.kind ? file.kind : kind_of(file.content);
  Outcome<Verdicts> out = Verdicts{};
  switch (kind.value_or(EvidenceKind::nvidia)) {
    case EvidenceKind::governor: out = judge_governor(file, question); break;
    case EvidenceKind::activation: out = judge_activation(file, question); break;
    case EvidenceKind::host: out = judge_host(file, question); break;
    case EvidenceKind::tpm: out = judge_tpm(file, question); break;
    case EvidenceKind::token: out = judge_token(file, question); break;
    case EvidenceKind::references: out = judge_references(file, question); break;
    case EvidenceKind::nvidia: out = judge_reports(file, question); break;
  }
  if (!out) return out;
  for (EvidenceVerdict& verdict : *out)
    if (verdict.file.empty()) verdict.file = file.name;
  return out;
}

Outcome<Verdicts> Verifier::judge_references(const NamedContent& file,
                                             const Question& question) const {
  const VerifyOptions how = report_options(question);
  return Verdicts{verify_reference({file.name, references_.verify(file.content)}, how)};
}

/// A report's nonce has 32 bytes.
Outcome<Verdicts> Verifier::judge_reports(const NamedContent& file,
                                          const Question& question) const {
  VerifyOptions how = report_options(question);
  if (question.challenge) {
    const std::vector<Byte>& bytes = question.challenge->bytes();
    if (bytes.size() != sizeof(SpdmNonce)) return refuse(errc::challenge_report, file.name);
    how.nonce = array_of<sizeof(SpdmNonce)>(bytes);
  }
  return verify_file(reports_, {file.name, file.content, question.chain}, how);
}

Outcome<Verdicts> verify(const NamedContent& file, const Question& question) {
  DAYMARK_TRY(const Verifier verifier, Verifier::create());
  return verifier.verify(file, question);
}

}  // namespace daymark::evidence
